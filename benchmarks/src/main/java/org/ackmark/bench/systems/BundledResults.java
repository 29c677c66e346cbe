package org.ackmark.bench.systems;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;

/** The results of {@code ackmark systems} that come with the program, as resources. */
final class BundledResults {
  /** Read-only. In a jar, its file system stays open until the program ends. */
  static final Path FOLDER = folder();

  private BundledResults() {}

  private static Path folder() {
    try {
      URI file = BundledResults.class.getResource("measured/environment.json").toURI();
      if (file.getScheme().equals("jar")) {
        var _ = FileSystems.newFileSystem(file, Map.of("accessMode", "readOnly"));
      }
      return Path.of(file).getParent();
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("the bundled results of systems can't be read", e);
    }
  }
}
