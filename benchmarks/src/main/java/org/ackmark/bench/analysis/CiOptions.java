package org.ackmark.bench.analysis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.ackmark.bench.command.Terminal;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Reason;
import org.ackmark.results.show.gate.Annotations;
import org.ackmark.results.show.gate.JUnitReport;
import org.ackmark.results.show.gate.StepSummary;
import org.ackmark.results.store.DurableFile;
import picocli.CommandLine.Option;

/**
 * Publishes the result of a performance regression check to a CI system. Writes JUnit XML if {@code
 * --junit} is given. If environment variables show that the command is running in GitHub Actions,
 * it also writes annotations and a step summary.
 */
final class CiOptions {
  @Option(names = "--junit", description = "Also write the result to this file, as JUnit XML.")
  private Path junit;

  @Option(
      names = "--markdown",
      description = "Also write a short summary to this file, as Markdown for a pull request.")
  private Path markdown;

  /**
   * Shows the result. A step summary that can't be written causes a note and leaves the verdict as
   * it is.
   *
   * @throws org.ackmark.results.model.ResultsException if a requested file can't be written
   */
  void show(GateResult result, Map<String, String> environment, Terminal terminal) {
    if ("true".equals(environment.get("GITHUB_ACTIONS"))) {
      terminal.err().print(Annotations.render(result));
    }
    String summary = environment.get("GITHUB_STEP_SUMMARY");
    if (summary != null && !summary.isBlank()) {
      summarize(result, Path.of(summary), terminal);
    }
    if (markdown != null) {
      String text = StepSummary.render(result, StepSummary.MAX_COMMENT_BYTES);
      DurableFile.replace(markdown, text);
    }
    if (junit != null) {
      DurableFile.replace(junit, JUnitReport.render(result));
    }
  }

  /**
   * Appends to what earlier commands of the step have written, within the size that GitHub allows.
   */
  private static void summarize(GateResult result, Path file, Terminal terminal) {
    try {
      long written = Files.exists(file) ? Files.size(file) : 0;
      int left = (int) Math.max(0, StepSummary.MAX_BYTES - written);
      Files.writeString(
          file,
          StepSummary.render(result, left),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      terminal.note("the GitHub step summary can't be written: " + Reason.of(e));
    }
  }
}
