package org.ackmark.bench.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.ExitHook;

/**
 * The temporary directory of a benchmark that was started by hand. It is deleted at the latest when
 * the JVM exits, because JMH runs no tear-down after a failure or Ctrl-C.
 */
record Workspace(Path path) {
  /** Names the parent directory; the default is the current directory. */
  private static final String PARENT_PROPERTY = "ackmark.dir";

  static Workspace create() throws IOException {
    Path parent = Path.of(System.getProperty(PARENT_PROPERTY, ".")).toAbsolutePath();
    Workspace workspace = new Workspace(Files.createTempDirectory(parent, "ackmark-jmh-"));
    new ExitHook("ackmark-workspace", workspace::deleteAtExit).add();
    return workspace;
  }

  void delete() throws IOException {
    DirectoryTrees.delete(path);
  }

  private void deleteAtExit() {
    while (Files.exists(path)) {
      try {
        delete();
      } catch (DirectoryNotEmptyException | NoSuchFileException _) {
        // The log is still open, and has made or removed a file meanwhile.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
