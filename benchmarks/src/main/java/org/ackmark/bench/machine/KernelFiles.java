package org.ackmark.bench.machine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringTokenizer;
import java.util.stream.Stream;

/**
 * Reads values from files in {@code /proc} and {@code /sys}. A missing, unreadable or empty file
 * yields an empty result, never an exception. Thread-safe.
 */
public record KernelFiles(Path proc, Path sys) {
  private static final int PAGE_BYTES = 4096;

  public static KernelFiles live() {
    return under(Path.of("/"));
  }

  public static KernelFiles under(Path root) {
    return new KernelFiles(root.resolve("proc"), root.resolve("sys"));
  }

  public Optional<String> proc(String name) {
    return text(proc.resolve(name));
  }

  public Optional<String> sys(String name) {
    return text(sys.resolve(name));
  }

  /** Translates an absolute path, such as {@code /sys/fs/cgroup}, to these roots. */
  Optional<Path> locate(Path path) {
    if (path.startsWith("/sys")) {
      return Optional.of(sys.resolve(Path.of("/sys").relativize(path)));
    }
    return path.startsWith("/proc")
        ? Optional.of(proc.resolve(Path.of("/proc").relativize(path)))
        : Optional.empty();
  }

  /** Returns the text of {@code file} without surrounding white space. */
  public static Optional<String> text(Path file) {
    // A number in /proc/sys must be read by one call. Files.readAllBytes takes one byte first.
    try (InputStream in = Files.newInputStream(file)) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      byte[] page = new byte[PAGE_BYTES];
      for (int count = in.read(page); count > 0; count = in.read(page)) {
        bytes.write(page, 0, count);
      }
      String text = bytes.toString(StandardCharsets.UTF_8).strip();
      return text.isEmpty() ? Optional.empty() : Optional.of(text);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the lines of {@code file}; none if it is absent. */
  public static List<String> lines(Path file) {
    return text(file).map(t -> t.lines().toList()).orElse(List.of());
  }

  public static Optional<Long> number(Path file) {
    return text(file).flatMap(KernelFiles::parse);
  }

  /** Returns true if the file contains 1, false for any other number. */
  static Optional<Boolean> flag(Path file) {
    return number(file).map(value -> value == 1);
  }

  /** Returns the sorted names of a directory's entries; none if it is absent. */
  public static List<String> names(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.map(p -> p.getFileName().toString()).sorted().toList();
    } catch (IOException | UncheckedIOException e) { // the latter if a process ends meanwhile
      return List.of();
    }
  }

  /** Returns the paths of the directory's {@link #names}. */
  public static Stream<Path> entries(Path folder) {
    return names(folder).stream().map(folder::resolve);
  }

  static Optional<Long> parse(String text) {
    try {
      return Optional.of(Long.valueOf(text));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Parses a path; returns the root if the text is invalid. */
  public static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      return Path.of("/");
    }
  }

  /** Returns the number in the first line that begins with the key, as in meminfo and cpu.stat. */
  public static Optional<Long> value(Path file, String key) {
    return lines(file).stream()
        .filter(line -> line.startsWith(key))
        .flatMap(line -> parse(line.substring(key.length()).replace("kB", "").strip()).stream())
        .findFirst();
  }

  /** Returns a line of /proc/meminfo, such as "MemTotal:". */
  Optional<Long> memoryBytes(String key) {
    return value(proc.resolve("meminfo"), key).map(kib -> kib * 1024);
  }

  /** Returns the numbers in a line of them; none if it holds anything else. */
  static long[] numbers(String line) {
    try {
      // A regular expression would give the compiler work beside each measurement.
      StringTokenizer words = new StringTokenizer(line);
      long[] numbers = new long[words.countTokens()];
      Arrays.setAll(numbers, _ -> Long.parseLong(words.nextToken()));
      return numbers;
    } catch (NumberFormatException e) {
      return new long[0];
    }
  }

  /** Returns the target of a symbolic link; empty if it is gone, as a closed descriptor is. */
  public static Optional<Path> link(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the path without symbolic links; empty if it does not exist. */
  static Optional<Path> real(Path link) {
    try {
      return Optional.of(link.toRealPath());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns null if the text is no number. */
  static Double decimal(String text) {
    try {
      return Double.valueOf(text);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /**
   * Returns a number of a line of {@code schedstat}, other than the last. Parsed by hand: strings
   * and streams would give the compiler and the collector work during a measurement.
   */
  public static long field(byte[] text, int length, int index) {
    long number = 0;
    int spaces = 0;
    for (int i = 0; i < length && spaces <= index; i++) {
      if (text[i] == ' ') {
        spaces++;
      } else if (spaces == index) {
        number = 10 * number + text[i] - '0';
      }
    }
    return number;
  }
}
