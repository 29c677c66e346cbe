package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.List;

/** A way to crash logs, or other subjects. */
@FunctionalInterface
public interface Lab<S extends CrashSubject> {
  /**
   * Crashes each subject, and adds a row for each to the notebook. Blocks until all are done.
   * Deletes its files, even if the thread is interrupted.
   *
   * @throws IOException if the lab itself fails; a subject that fails is a row
   */
  void run(List<S> subjects, CrashNotes notebook) throws IOException, InterruptedException;
}
