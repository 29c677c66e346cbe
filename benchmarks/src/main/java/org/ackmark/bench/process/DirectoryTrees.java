package org.ackmark.bench.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;

/** Lists, syncs or deletes the files in a directory. */
public final class DirectoryTrees {
  private DirectoryTrees() {}

  /**
   * Syncs every file in a directory. Replicas go on working meanwhile, and may delete a file before
   * its turn comes.
   *
   * @param metadata whether to sync times of modification too, as {@link FileChannel#force} does
   */
  public static void sync(Path folder, boolean metadata) throws IOException {
    BasicFileAttributes kind =
        Files.readAttributes(folder, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (kind.isRegularFile()) {
      force(folder, metadata);
    } else if (kind.isDirectory()) {
      for (Path entry : entries(folder)) {
        try {
          sync(entry, metadata);
        } catch (NoSuchFileException _) {
          // deleted meanwhile
        }
      }
    }
  }

  private static void force(Path file, boolean metadata) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(metadata);
    }
  }

  /** Deletes a directory and its contents, if it exists. Does not follow links. */
  public static void delete(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : entries(folder)) {
        delete(entry);
      }
    }
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      Files.delete(folder);
    }
  }

  /** Returns what the directory holds, sorted by name. */
  public static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Returns the regular files at any depth, sorted; the option omits the links to such files. */
  public static List<Path> files(Path folder, LinkOption... option) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(each -> Files.isRegularFile(each, option)).sorted().toList();
    }
  }
}
