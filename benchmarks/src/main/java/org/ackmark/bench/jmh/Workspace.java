package org.ackmark.bench.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.ExitHook;

/**
 * The temporary directory of a benchmark that was started by hand. JMH runs no tear-down after an
 * exception or Ctrl-C, so a shutdown hook deletes it too. It stays if the JVM is killed or halted.
 */
public record Workspace(Path path) {
  /** Names the parent directory; the default is the current directory. */
  private static final String PARENT_PROPERTY = "ackmark.dir";

  private static final int ATTEMPTS_AT_EXIT = 10;

  static Workspace create() throws IOException {
    Workspace workspace = new Workspace(Files.createTempDirectory(parent(), "ackmark-jmh-"));
    new ExitHook("ackmark-workspace", workspace::deleteAtExit).add();
    return workspace;
  }

  private static Path parent() {
    return Path.of(System.getProperty(PARENT_PROPERTY, "")).toAbsolutePath();
  }

  /** Returns whether no write to a workspace would reach a disk, which {@code run} refuses too. */
  public static boolean isInMemory() {
    return MeasuredDirectory.of(parent()).mount().filter(Mount::memory).isPresent();
  }

  /** Throws an {@link IllegalArgumentException} if its syncs would have the speed of memory. */
  static void requireDisk() {
    if (isInMemory()) {
      throw new IllegalArgumentException(
          "directory=%s is in memory, so no write reaches a disk; start in a directory on the disk that you want to measure, or set JDK_JAVA_OPTIONS=-D%s=DIR"
              .formatted(parent(), PARENT_PROPERTY));
    }
  }

  void delete() throws IOException {
    DirectoryTrees.delete(path);
  }

  /** The log may still be open, and make or remove a file during an attempt. */
  private void deleteAtExit() {
    for (int attempt = 1; Files.exists(path); attempt++) {
      try {
        delete();
      } catch (IOException e) {
        if (attempt >= ATTEMPTS_AT_EXIT) {
          throw new UncheckedIOException("can't delete " + path, e);
        }
      }
    }
  }
}
