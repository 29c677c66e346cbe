package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Reason;
import org.ackmark.results.show.gate.Annotations;
import org.ackmark.results.show.gate.ComparisonTable;
import org.ackmark.results.show.gate.JUnitReport;
import org.ackmark.results.show.gate.StepSummary;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.Wrapping;

/**
 * Collects what a job has found, and publishes it at the end, so that neither the summary nor the
 * page looks better than the exit code. Not thread-safe.
 */
final class JobReport {
  private static final String MARKER = ".ackmark-ci";
  private static final String SUMMARY = "summary.md";
  private static final String JUNIT = "junit.xml";
  private static final String HISTORY = "history.html";
  private static final List<String> FILES = List.of("crash", "run", SUMMARY, JUNIT, HISTORY);

  private final Runner runner;
  private final List<String> remarks = new ArrayList<>();
  private Path out; // null until the job may write there
  private boolean withHistory;
  private Judgement judgement;
  private Optional<JobFailure> failure = Optional.empty();
  private String acceptCommand;

  JobReport(Runner runner) {
    this.runner = runner;
  }

  /**
   * Deletes the last job's results. The directory may belong to the project, and have a summary of
   * its own.
   *
   * @throws UsageException if one of the names is taken by a file that no job has written
   */
  void writeTo(Path directory, boolean nightly) throws IOException {
    for (String name : FILES) {
      if (Files.exists(directory.resolve(name)) && !Files.exists(directory.resolve(MARKER))) {
        throw new UsageException(
            directory.resolve(name) + " is not from this job; set OUT to a directory of its own");
      }
    }
    DurableFile.replace(directory.resolve(MARKER), "");
    for (String name : FILES) {
      DirectoryTrees.delete(directory.resolve(name));
    }
    this.out = directory;
    this.withHistory = nightly;
  }

  /** Takes the verdict, in place of an earlier one, and returns it. */
  Judgement judged(Judgement found) {
    judgement = found;
    return found;
  }

  Judgement judgement() {
    return judgement;
  }

  /** Says why the job fails although it has a verdict, in place of an earlier reason. */
  void problem(Optional<String> sentence) {
    failure = sentence.map(JobFailure::of);
  }

  void failed(JobFailure cause) {
    failure = Optional.of(cause);
  }

  void tell(String sentence) {
    remarks.add(sentence);
  }

  void notStored(String why) {
    tell("This run is not stored, because " + why + ".");
  }

  /** Offers the command that accepts this commit; null withdraws the offer. */
  void offer(String command) {
    acceptCommand = command;
  }

  /** Prints the verdict, writes the files, and returns the exit code of the job. */
  int publish() throws IOException {
    if (acceptCommand != null) {
      tell(
          "To accept this commit as the new reference, run this in a clone:\n\n    "
              + acceptCommand);
    }
    if (judgement != null) {
      print(judgement.result());
      writeVerdict();
    }
    remarks.forEach(it -> runner.terminal().err().println("\n" + it));
    failure.ifPresent(it -> runner.say(it.getMessage()));
    if (out != null) {
      DurableFile.replace(out.resolve(SUMMARY), summary());
    }
    runner
        .variable("GITHUB_STEP_SUMMARY")
        .filter(_ -> !summary().isEmpty())
        .ifPresent(this::appendSummary);
    return failure
        .map(JobFailure::code)
        .orElseGet(() -> judgement == null ? 0 : judgement.exitCode().code());
  }

  private void print(GateResult result) {
    Terminal terminal = runner.terminal();
    runner.step("The verdict");
    for (Comparison comparison : result.comparisons()) {
      terminal.out().println(ComparisonTable.document(comparison, true).render(terminal.style()));
    }
    if (result.problem() != null) {
      terminal.out().println(result.outcome() + ": " + result.problem());
    }
    terminal.out().flush();
    if (runner.variable("GITHUB_ACTIONS").equals(Optional.of("true"))) {
      terminal.err().print(Annotations.render(result));
    }
  }

  private void writeVerdict() throws IOException {
    GateResult gate = judgement.result();
    GateResult job =
        failure
            .map(it ->
                GateResult.failed(
                    gate.profileName(), gate.environment(), "the job failed: " + shared(it)))
            .orElse(gate);
    if (gate.problem() == null) {
      Path run = Files.createDirectories(out.resolve("run"));
      DurableFile.replace(run.resolve("compare.json"), JsonText.pretty(gate.comparisons()));
    }
    DurableFile.replace(out.resolve(JUNIT), JUnitReport.render(job));
    if (withHistory) {
      judgement.with(job).draw(out.resolve(HISTORY), runner.terminal());
    }
  }

  private String summary() {
    StringBuilder text = new StringBuilder();
    failure.ifPresent(it ->
        text.append(
            "## Ackmark: FAILED\n\nThe job failed with exit code %s:\n\n    %s\n\n"
                .formatted(it.code(), shared(it))));
    if (judgement != null) {
      String gate = StepSummary.render(judgement.result(), StepSummary.MAX_COMMENT_BYTES);
      text.append(
          failure.isEmpty() ? gate : gate.replaceFirst("## Ackmark:", "### The gate alone:"));
    }
    remarks.forEach(it -> text.append('\n').append(it).append('\n'));
    return text.toString();
  }

  private static String shared(JobFailure failure) {
    return Wrapping.oneLine(Redactor.ofMessages().redact(failure.getMessage()));
  }

  private void appendSummary(String file) {
    try {
      Files.writeString(
          runner.directory().resolve(file),
          summary(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      runner.say("the GitHub step summary can't be written: " + Reason.of(e));
    }
  }
}
