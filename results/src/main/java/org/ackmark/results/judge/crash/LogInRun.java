package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Checks;

/**
 * Identifies a benchmarked log, so that its crash test results can be looked up. A result applies
 * if the log variant, settings, guarantees, code version and file system all match. Immutable.
 *
 * <p>A result from a simulated disk applies to every file system, because the simulation allows any
 * write reordering that a real file system does.
 *
 * @param label the log's name in the benchmark run; a profile can set this name
 * @param fileSystem the file system that it ran on
 */
public record LogInRun(String label, CrashedLog log, String fileSystem) {
  public LogInRun {
    Checks.text("label", label);
    Checks.present("log", log);
    Checks.text("fileSystem", fileSystem);
  }

  boolean isCoveredBy(CrashRow row) {
    boolean here = row.crashClass() == CrashClass.SIMULATED || row.fileSystem().equals(fileSystem);
    return here && row.hasVerdict() && row.log().equals(log);
  }
}
