package org.ackmark.results.crash;

import org.ackmark.results.Checks;

/**
 * A log that a benchmark run measured. A crash row applies to it if variant, settings, promises,
 * code and file system are all equal. A simulated disk orders writes no more than any file system
 * does, so its rows apply to all file systems. Immutable.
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
