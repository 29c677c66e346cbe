package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An empty folder in the build directory, which is more likely on a disk than the temporary one.
 */
public final class BuildDirectory implements AutoCloseable {
  private final Path path;

  public BuildDirectory() throws IOException {
    Path target = Files.createDirectories(Path.of("target"));
    path = Files.createTempDirectory(target.toAbsolutePath(), "probe-test-");
  }

  public Path path() {
    return path;
  }

  public List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.map(p -> p.getFileName().toString()).sorted().toList();
    }
  }

  @Override
  public void close() throws IOException {
    for (String name : names()) {
      Files.delete(path.resolve(name));
    }
    Files.delete(path);
  }
}
