package org.ackmark.bench.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.text.Shell;
import picocli.CommandLine.Option;

/** The option {@code --crashes}, which hands the result of a crash test to another command. */
public final class CrashesOption {
  @Option(
      names = "--crashes",
      paramLabel = "DIR",
      description =
          "Also use the results that ackmark crash --out wrote to this directory. They apply only"
              + " to the code and settings that were tested; repeatable.")
  private List<Path> directories = new ArrayList<>();

  /**
   * Reads the results; empty if the option is not given.
   *
   * @throws UsageException if a directory holds none
   * @throws org.ackmark.results.model.ResultsException if a file can't be read
   */
  public List<CrashResult> results() {
    List<CrashResult> results = new ArrayList<>();
    for (Path directory : directories) {
      if (!Files.exists(directory.resolve(CrashResult.FILE))) {
        throw new UsageException(
            "--crashes %s holds no %s; specify the --out of ackmark crash"
                .formatted(directory, CrashResult.FILE));
      }
      results.addAll(resultsIn(directory));
    }
    return results;
  }

  /** Reads the results in the {@code --out} of a crash test; empty if it has none. */
  public static List<CrashResult> resultsIn(Path directory) {
    if (!Files.exists(directory.resolve(CrashResult.FILE))) {
      return List.of();
    }
    return CrashResult.read(RunDirectory.open(directory)).stream()
        .map(result ->
            result.withFailures(
                result.failures().stream().map(it -> replayedIn(directory, it)).toList()))
        .toList();
  }

  /**
   * A stored command has a placeholder for an absolute directory, which may have been moved since.
   */
  private static FailingState replayedIn(Path directory, FailingState state) {
    String word = Shell.word(directory);
    return state.withReplay(state.replay().replace("'<out>", word + "'").replace("<out>", word));
  }
}
