package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/**
 * Iterates over a snapshot of a simulated directory's entries, taken when the stream was opened.
 */
final class DiskDirectoryStream implements DirectoryStream<Path> {
  private Iterator<Path> paths; // null once taken
  private volatile boolean closed;

  DiskDirectoryStream(List<Path> paths, Filter<? super Path> filter) {
    this.paths =
        paths.stream().takeWhile(path -> !closed).filter(path -> accepts(filter, path)).iterator();
  }

  private static boolean accepts(Filter<? super Path> filter, Path path) {
    try {
      return filter.accept(path);
    } catch (IOException e) {
      throw new DirectoryIteratorException(e);
    }
  }

  @Override
  public Iterator<Path> iterator() {
    if (paths == null || closed) {
      throw new IllegalStateException(
          "the directory stream is closed or has already returned its iterator");
    }
    Iterator<Path> taken = paths;
    paths = null;
    return taken;
  }

  @Override
  public void close() {
    closed = true;
  }
}
