package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.wal.Variant;
import org.junit.jupiter.params.provider.Arguments;

/** Asserts the whole error message for an invalid profile, including its place. */
final class Refusals {
  private Refusals() {}

  /** A row of a table of faults. */
  static Arguments of(String fault, String text, String message) {
    return Arguments.of(fault, text, message);
  }

  /** Asserts the message for a profile with that text; it begins with the file. */
  static void assertRefused(Path directory, String text, String message) throws IOException {
    Path file = Files.writeString(directory.resolve("bad.yaml"), text);
    assertMessage(file + ":" + message, file);
  }

  static void assertMessage(String expected, Path file) {
    assertEquals(expected, messageOf(() -> ProfileReader.read(file.toString())));
  }

  static String messageOf(Runnable reading) {
    return assertThrows(UsageException.class, reading::run).getMessage();
  }

  /** Returns the variants with one of these policies, as a message lists them. */
  static String variantsWith(Variant.Policy... policies) {
    return Stream.of(Variant.values())
        .filter(it -> List.of(policies).contains(it.policy()))
        .map(Variant::label)
        .collect(Collectors.joining(", "));
  }
}
