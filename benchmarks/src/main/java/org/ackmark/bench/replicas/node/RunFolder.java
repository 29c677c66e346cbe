package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;

/** The directory of a node that serves one run. It is new, so all that is in it may be deleted. */
public final class RunFolder implements AutoCloseable {
  private final Path folder;
  private final List<Path> newParents; // the innermost first

  /**
   * Creates the directory and its missing parents.
   *
   * @throws java.nio.file.FileAlreadyExistsException if it exists
   */
  public RunFolder(Path path) throws IOException {
    folder = path.toAbsolutePath();
    newParents =
        Stream.iterate(folder.getParent(), Objects::nonNull, Path::getParent)
            .takeWhile(parent -> Files.notExists(parent, LinkOption.NOFOLLOW_LINKS))
            .toList();
    if (!newParents.isEmpty()) {
      Files.createDirectories(folder.getParent());
    }
    Files.createDirectory(folder);
  }

  /** Deletes the directory, and the parents that were created for it if they are empty. */
  @Override
  public void close() throws IOException {
    DirectoryTrees.delete(folder);
    try {
      for (Path parent : newParents) {
        Files.deleteIfExists(parent);
      }
    } catch (DirectoryNotEmptyException e) {
      // others have put files there
    }
  }
}
