package org.ackmark.bench.input;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.text.Numeral;

/**
 * Parses and formats sizes, durations and rates: {@code 1KiB}, {@code 64 MiB}, {@code 200us},
 * {@code 1.5s}, {@code 32MiB/s}. The unit is always required, even for zero. A point is a decimal
 * point. Only {@code 20.000/s} and {@code 4.096B} are rejected: these units have no fractions, so
 * the point may separate thousands. Has no side effects.
 *
 * <p>For an invalid text, throws an {@link IllegalArgumentException} whose message is printed after
 * the name of the key or option.
 */
public final class Quantity {
  private static final Pattern NUMBER_AND_UNIT =
      Pattern.compile("([+-]?[0-9]+(?:\\.[0-9]+)?)\\s*([^0-9\\s]\\S*)?");

  private static final Pattern COMMA = Pattern.compile("[+-]?[0-9.]+,[0-9].*");

  private static final Pattern PER = Pattern.compile("(?i)(?: ?/ ?| per )s(?:ec(?:ond)?)?$");

  /** Three digits after a comma, or after a point if the unit counts single bytes or records. */
  private static final Pattern MARKED =
      Pattern.compile(
          "\\+?([0-9]+(?:,[0-9]{3}(?! ?[kKM]/s)|\\.[0-9]{3}(?= ?(?:B|B?/s)$)))( ?[^0-9.,]+)");

  /** Other names of units, in lower case. */
  private static final Map<String, String> SPELLINGS =
      Map.of(
          "ns", "ns|nsecs?|nanoseconds?",
          "us", "us|usecs?|microseconds?",
          "ms", "ms|msecs?|millis|milliseconds?",
          "s", "s|secs?|seconds?",
          "min", "mins?|minutes?",
          "h", "h|hrs?|hours?",
          "k/s", "k/s");

  private static final int MAX_DIGITS = 100; // a million would take half a minute to read

  private static final Quantity SIZE =
      new Quantity(
          "a size such as 1KiB",
          "bytes",
          List.of(
              new Unit("B", 1),
              new Unit("KiB", 1L << 10),
              new Unit("MiB", 1L << 20),
              new Unit("GiB", 1L << 30),
              new Unit("TiB", 1L << 40)));

  private static final Quantity DURATION =
      new Quantity(
          "a duration such as 200us",
          "nanoseconds",
          List.of(
              new Unit("ns", 1),
              new Unit("us", 1_000),
              new Unit("ms", 1_000_000),
              new Unit("s", 1_000_000_000),
              new Unit("min", 60_000_000_000L),
              new Unit("h", 3_600_000_000_000L)));

  private static final Quantity RATE =
      new Quantity(
          "a rate such as 32MiB/s",
          "bytes per second",
          SIZE.units.stream().map(u -> new Unit(u.name + "/s", u.factor)).toList());

  private static final Quantity PER_SECOND =
      new Quantity(
          "a rate such as 20k/s",
          "records per second",
          List.of(new Unit("/s", 1), new Unit("k/s", 1_000), new Unit("M/s", 1_000_000)));

  private record Unit(String name, long factor) {
    boolean isCalled(String text) {
      return name.equals(text)
          || (SPELLINGS.containsKey(name)
              && text.toLowerCase(Locale.ROOT).matches(SPELLINGS.get(name)));
    }
  }

  private final String noun;
  private final String smallest;
  private final List<Unit> units;

  private Quantity(String noun, String smallest, List<Unit> units) {
    this.noun = noun;
    this.smallest = smallest;
    this.units = units;
  }

  /** Parses a size such as {@code 64 MiB}. */
  public static long bytes(String text) {
    return SIZE.read(text);
  }

  /** Parses a duration such as {@code 200us}. */
  public static long ns(String text) {
    return DURATION.read(text);
  }

  /** Parses a rate such as {@code 32MiB/s}. */
  public static long bytesPerSecond(String text) {
    return RATE.read(text);
  }

  /** Parses a number per second, such as {@code 20k/s}. */
  public static long perSecond(String text) {
    return PER_SECOND.read(text);
  }

  /** Writes a size in the largest unit that makes it a whole number. */
  public static String ofBytes(long bytes) {
    return SIZE.write(bytes);
  }

  /** Writes a duration in the largest unit that makes it a whole number. */
  public static String ofNs(long ns) {
    return DURATION.write(ns);
  }

  /** Returns the parser for a quantity of the same kind as this one, such as {@code 64MiB}. */
  static ToLongFunction<String> like(String text) {
    String unit = text.replaceFirst("[0-9.]+", "");
    Quantity kind =
        Stream.of(SIZE, DURATION, RATE, PER_SECOND)
            .filter(each -> each.find(unit).isPresent())
            .findFirst()
            .orElseThrow();
    return kind::read;
  }

  private long read(String text) {
    String typed = PER.matcher(text.replaceAll("\\h+", " ").strip()).replaceFirst("/s");
    requireOneReading(typed);
    if (COMMA.matcher(typed).matches()) {
      throw new IllegalArgumentException(
          "has a comma in '%s'; use a decimal point, as in 1.5, and no thousands separator"
              .formatted(text));
    }
    Matcher matcher = NUMBER_AND_UNIT.matcher(typed);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("must be " + noun + ", not '" + text + "'");
    }
    if (matcher.group(2) == null) {
      throw new IllegalArgumentException(
          "needs a unit (" + String.join(", ", unitNames()) + ") and '" + text + "' has none");
    }
    String first = matcher.group(2).replaceFirst("[0-9].*", "");
    if (!first.equals(matcher.group(2)) && find(first).isPresent()) {
      throw new IllegalArgumentException(
          "has several units in '" + text + "'; use a single unit, such as 90s for 1m30s");
    }
    String unit = matcher.group(2);

    if (matcher.group(1).length() > MAX_DIGITS) {
      throw new IllegalArgumentException("has too many digits: " + text);
    }
    BigDecimal number = new BigDecimal(matcher.group(1));
    Optional<DataUnit> bitRate = DataUnit.named(unit).filter(it -> it.bits() && it.perSecond());
    if (this == RATE && bitRate.isPresent()) {
      return whole(bitRate.get().bitsAsBytes(number), 1, text);
    }
    return whole(number, find(unit).orElseThrow(() -> unknownUnit(number, unit)).factor, text);
  }

  /** Fails, naming both interpretations, if a separator could mark either decimals or thousands. */
  public static void requireOneReading(String text) {
    Matcher marked = MARKED.matcher(text);
    List<String> readings = marked.matches() ? Numeral.readings(marked.group(1)) : List.of();
    if (readings.size() > 1) {
      String unit = marked.group(2);
      throw new IllegalArgumentException(
          "is ambiguous: '%s'; did you mean '%s' or '%s'?"
              .formatted(text, readings.getFirst() + unit, readings.getLast() + unit));
    }
  }

  private Optional<Unit> find(String unit) {
    String written = unit.replace('\u00b5', 'u').replace('\u03bc', 'u');
    String ascii = written.equals("m") ? "min" : written; // people write 10m for ten minutes
    return units.stream().filter(u -> u.isCalled(ascii)).findFirst();
  }

  private IllegalArgumentException unknownUnit(BigDecimal number, String unit) {
    return new IllegalArgumentException(
        "has the unknown unit '" + unit + "'; " + hint(number, unit));
  }

  private String hint(BigDecimal number, String unit) {
    Optional<DataUnit> data = DataUnit.named(unit.replaceFirst("(?i)^([kmgt]i?)(/s)?$", "$1B$2"));
    if (data.isPresent() && (this == RATE || (this == SIZE && !data.get().perSecond()))) {
      return data.get().hint(number, this == RATE ? "/s" : "");
    }
    return NearestName.of(unit, unitNames())
        .filter(name -> isSlipFor(unit, name))
        .map(name -> "did you mean '" + name + "'?")
        .orElse("valid values: " + String.join(", ", unitNames()));
  }

  /** Units that differ in one letter differ in magnitude, so only swaps and repeats are slips. */
  private static boolean isSlipFor(String unit, String name) {
    return Arrays.equals(letters(unit), letters(name));
  }

  private static int[] letters(String unit) {
    return unit.toLowerCase(Locale.ROOT).replaceAll("(.)\\1", "$1").chars().sorted().toArray();
  }

  private long whole(BigDecimal number, long factor, String text) {
    BigDecimal value = number.multiply(BigDecimal.valueOf(factor));
    if (value.signum() < 0) {
      throw new IllegalArgumentException("must not be negative, but is " + text);
    }
    if (value.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw new IllegalArgumentException("is too large: " + text);
    }
    if (value.stripTrailingZeros().scale() > 0) {
      throw new IllegalArgumentException(
          "must be a whole number of " + smallest + ", but is " + text);
    }
    return value.longValueExact();
  }

  private String write(long value) {
    Unit unit =
        units.stream()
            .filter(u -> value != 0 && value % u.factor == 0)
            .max(Comparator.comparingLong(Unit::factor))
            .orElse(units.getFirst());
    return value / unit.factor + unit.name;
  }

  private List<String> unitNames() {
    return units.stream().map(Unit::name).toList();
  }
}
