package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.bench.dump.Dump;
import org.ackmark.bench.process.DirectoryTrees;

/** Lists the files on disk after a crash and before recovery, as an aid to debugging. */
final class StateFiles {
  private static final int MAX_OF_A_FOLDER = 10;

  private StateFiles() {}

  /**
   * Dumps all segments, and names the other files with their directories and sizes. Of a directory
   * with many it names those that changed last. What can't be read is described as such, because
   * that may be why the state has failed.
   */
  static String describe(Path directory) {
    StringBuilder text = new StringBuilder();
    Map<Path, List<Listed>> folders = new TreeMap<>();
    try {
      for (Path file : DirectoryTrees.files(directory)) {
        Path name = directory.relativize(file);
        try {
          Optional<String> dump = Dump.text(file);
          dump.ifPresent(segment -> text.append(segment).append('\n'));
          if (dump.isEmpty()) {
            folders
                .computeIfAbsent(name.resolveSibling(""), _ -> new ArrayList<>())
                .add(new Listed(name, Files.size(file), Files.getLastModifiedTime(file)));
          }
        } catch (IOException e) {
          text.append(unreadable(name, e));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      text.append(unreadable(directory.getFileName(), e));
    }
    folders.forEach((folder, files) -> list(folder, files, text));
    return text.toString();
  }

  private record Listed(Path name, long sizeBytes, FileTime changed) {}

  private static void list(Path folder, List<Listed> files, StringBuilder text) {
    files.sort(Comparator.comparing(Listed::changed).reversed());
    int shown = Math.min(files.size(), MAX_OF_A_FOLDER);
    files.subList(0, shown).stream()
        .sorted(Comparator.comparing(Listed::name))
        .forEach(file -> text.append("%s: %s bytes\n".formatted(file.name, file.sizeBytes)));
    List<Listed> older = files.subList(shown, files.size());
    if (!older.isEmpty()) {
      text.append(
          "%s: %s older files, %s bytes, %s of them empty\n"
              .formatted(
                  folder.resolve("*"),
                  older.size(),
                  older.stream().mapToLong(Listed::sizeBytes).sum(),
                  older.stream().filter(file -> file.sizeBytes == 0).count()));
    }
  }

  private static String unreadable(Path name, Exception cause) {
    return "%s can't be read: %s\n".formatted(name, cause.getMessage());
  }
}
