package org.ackmark.results.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.ResultsException;

/**
 * The folder of a run, found below a folder that the user named.
 *
 * @param name the original name of the run's folder, even if its files were unpacked elsewhere
 * @param folder the location of its files
 */
public record FoundRun(String name, Path folder) {
  /** Runs copied from a server may be in results/runs below the named folder. */
  private static final int MAX_LEVELS = 4;

  /**
   * Returns the run in a folder, or all benchmark runs below it, sorted by name. A run nested in
   * another run is skipped.
   *
   * @throws ResultsException if there is none
   */
  public static List<FoundRun> in(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new ResultsException(folder, "no such folder or archive");
    }
    List<FoundRun> runs =
        below(folder, MAX_LEVELS)
            .filter(run -> !StoredRun.ofCrashesOnly(run))
            .map(FoundRun::of)
            .toList();
    if (runs.isEmpty()) {
      throw new ResultsException(folder, "holds no run that measured costs");
    }
    return runs;
  }

  private static FoundRun of(Path folder) {
    Path name = folder.toAbsolutePath().normalize().getFileName();
    return new FoundRun(name == null ? folder.toString() : name.toString(), folder);
  }

  /** Returns whether the folder holds a run, even an incomplete one. */
  static boolean isRun(Path folder) {
    return Files.exists(folder.resolve(RunDirectory.RUN))
        || Files.exists(folder.resolve(RunDirectory.OBSERVATIONS));
  }

  private static Stream<Path> below(Path folder, int levels) {
    if (isRun(folder)) {
      return Stream.of(folder);
    }
    if (levels == 0) {
      return Stream.empty();
    }
    try {
      return RunDirectory.entries(folder, Files::isDirectory).stream()
          .flatMap(inner -> below(inner, levels - 1));
    } catch (ResultsException _) {
      return Stream.of(folder); // may be a run; reading it will report the error
    }
  }
}
