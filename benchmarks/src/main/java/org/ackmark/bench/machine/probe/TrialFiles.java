package org.ackmark.bench.machine.probe;

import java.io.File;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Names the files of short I/O tests. Such a test does not lock its directory, so several processes
 * may run one there at the same time.
 */
public final class TrialFiles {
  /** A running test keeps writing to its file, so an older one was left by a killed process. */
  private static final long ABANDONED_MS = TimeUnit.MINUTES.toMillis(10);

  private TrialFiles() {}

  /** Returns an unused name with this prefix, and deletes the abandoned files that have it. */
  public static String newName(Path directory, String prefix) {
    long beforeMs = System.currentTimeMillis() - ABANDONED_MS;
    File[] abandoned =
        directory
            .toFile()
            .listFiles(it -> it.getName().startsWith(prefix) && it.lastModified() < beforeMs);
    for (File file : abandoned == null ? new File[0] : abandoned) {
      var _ = file.delete(); // that of another user may stay, since it is in nobody's way
    }
    return prefix + "-" + UUID.randomUUID();
  }
}
