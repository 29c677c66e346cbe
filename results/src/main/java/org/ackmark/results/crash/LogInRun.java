package org.ackmark.results.crash;

import org.ackmark.results.Checks;

/**
 * Identifies a benchmarked log, for looking up its crash test results. A result applies if variant,
 * settings, guarantees, code version and file system all match. Simulated results apply to every
 * file system, because the simulated disk's write ordering is at least as weak as any file
 * system's. Immutable.
 *
 * @param label its name in that run, which the profile may have chosen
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
