package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ackmark.bench.dump.Dump;

/** Describes the files of a crash state before its recovery, for a person who looks for a cause. */
final class StateFiles {
  private StateFiles() {}

  /**
   * Dumps all segments, and names the other files with their sizes. What can't be read is described
   * as such, because that may be why the state has failed.
   */
  static String describe(Path directory) {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> all = Files.walk(directory)) {
      all.filter(Files::isRegularFile)
          .sorted()
          .forEach(file -> text.append(describeFile(file)).append('\n'));
    } catch (IOException | UncheckedIOException e) {
      text.append(unreadable(directory, e));
    }
    return text.toString();
  }

  private static String describeFile(Path file) {
    try {
      return dump(file);
    } catch (IOException e) {
      return unreadable(file, e);
    }
  }

  private static String dump(Path file) throws IOException {
    return Dump.text(file).orElse("%s: %s bytes\n".formatted(file.getFileName(), Files.size(file)));
  }

  private static String unreadable(Path path, Exception cause) {
    return "%s can't be read: %s\n".formatted(path.getFileName(), cause.getMessage());
  }
}
