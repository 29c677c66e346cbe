package org.ackmark.bench.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.ExitHook;

/**
 * The temporary directory of a benchmark that was started by hand. JMH runs no tear-down after an
 * exception or Ctrl-C, so a shutdown hook deletes it too. It stays if the JVM is killed or halted.
 */
record Workspace(Path path) {
  /** Names the parent directory; the default is the current directory. */
  private static final String PARENT_PROPERTY = "ackmark.dir";

  private static final int ATTEMPTS_AT_EXIT = 10;

  static Workspace create() throws IOException {
    Path parent = Path.of(System.getProperty(PARENT_PROPERTY, ".")).toAbsolutePath();
    Workspace workspace = new Workspace(Files.createTempDirectory(parent, "ackmark-jmh-"));
    new ExitHook("ackmark-workspace", workspace::deleteAtExit).add();
    return workspace;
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
