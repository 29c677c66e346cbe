package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.List;
import org.ackmark.results.judge.crash.CrashedLog;

/**
 * A method of crash-testing logs or programs, such as killing the process or simulating power loss.
 */
@FunctionalInterface
public interface Lab<S extends Lab.Subject> {
  /**
   * Crashes each subject, and adds a row for each to the notes. Blocks until all are done. Deletes
   * its files, even if the thread is interrupted.
   *
   * @throws IOException if the lab itself fails; a failure of a subject is reported in its row
   */
  void run(List<S> subjects, CrashNotes notes) throws IOException, InterruptedException;

  /** A log or a driver that acknowledges writes, and is crashed to see whether it keeps them. */
  interface Subject {
    String label();

    /** Returns its name and its guarantees as they appear in crash results. */
    CrashedLog log();
  }
}
