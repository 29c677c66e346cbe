package org.ackmark.bench.crash.catalogue;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A directory of numbered segments, and the size at which they are full. */
record SegmentFolder(Path path, long segmentBytes) {
  private static final String SUFFIX = ".log";

  /** Returns a token that ascends across segments, so that recovery need not count records. */
  static long token(int segment, long within) {
    return ((long) segment << Integer.SIZE) + within;
  }

  Path file(int number) {
    return path.resolve(number + SUFFIX);
  }

  List<Integer> numbers() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> Integer.valueOf(name.replace(SUFFIX, "")))
          .sorted()
          .toList();
    }
  }

  /** Returns 0 if there is no segment. */
  int lastNumber() throws IOException {
    List<Integer> numbers = numbers();
    return numbers.isEmpty() ? 0 : numbers.getLast();
  }

  /** Opens or creates a segment. Its name is durable on return, even if its creator was killed. */
  FileChannel open(int number, StandardOpenOption... more) throws IOException {
    Set<StandardOpenOption> options = EnumSet.of(CREATE, READ, WRITE);
    options.addAll(List.of(more));
    FileChannel file = FileChannel.open(file(number), options);
    try {
      sync();
    } catch (IOException e) {
      file.close();
      throw e;
    }
    return file;
  }

  void sync() throws IOException {
    try (FileChannel directory = FileChannel.open(path, READ)) {
      directory.force(true);
    }
  }
}
