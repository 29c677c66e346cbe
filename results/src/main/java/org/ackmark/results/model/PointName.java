package org.ackmark.results.model;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Builds unique export names for benchmark configurations, such as {@code
 * commit/variant=group/guarantee=power-loss/writers=64/threads=callbacks/bytes=1024}. Characters
 * that are not allowed in a name are percent-encoded, which keeps the names distinct.
 *
 * <p>The record size always comes last, so that a name never ends in a suffix such as {@code -8}.
 * The Go benchmark format would read that suffix as a CPU count.
 */
public final class PointName {
  private static final String NOT_IN_NAMES = "/%,\"";

  private PointName() {}

  public static String of(Point point) {
    return encoded(point.benchmark()) + parts(point);
  }

  /** Returns the name in the style of Go's benchmarks: {@code BenchmarkStorePut/…}. */
  public static String benchfmt(Point point) {
    return "Benchmark" + encoded(className(point)) + parts(point);
  }

  /** Returns the benchmark's name in the style of a class: {@code StorePut}. */
  public static String className(Point point) {
    StringBuilder name = new StringBuilder();
    for (String word : point.benchmark().split("[\\s_-]+", -1)) {
      if (!word.isEmpty()) {
        name.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return name.toString();
  }

  private static String parts(Point point) {
    StringBuilder parts = new StringBuilder();
    part(parts, "variant", point.variant());
    part(parts, "guarantee", point.guarantee().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    part(parts, "writers", point.writers());
    part(parts, "threads", point.threadKind().label());
    point.params().values().forEach((name, value) -> part(parts, name, value));
    part(parts, "bytes", point.recordBytes());
    return parts.toString();
  }

  private static void part(StringBuilder parts, String name, Object value) {
    parts.append('/').append(name).append('=').append(encoded(value.toString()));
  }

  private static String encoded(String text) {
    StringBuilder encoded = new StringBuilder();
    text.codePoints().forEach(c -> append(encoded, c));
    return encoded.toString();
  }

  private static void append(StringBuilder encoded, int c) {
    boolean plain =
        !Character.isWhitespace(c)
            && !Character.isSpaceChar(c)
            && !Character.isISOControl(c)
            && NOT_IN_NAMES.indexOf(c) < 0;
    if (plain) {
      encoded.appendCodePoint(c);
      return;
    }
    byte[] octets = Character.toString(c).getBytes(StandardCharsets.UTF_8);
    HexFormat.of().withPrefix("%").withUpperCase().formatHex(encoded, octets);
  }
}
