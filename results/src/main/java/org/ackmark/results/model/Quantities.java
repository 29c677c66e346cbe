package org.ackmark.results.model;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;

/**
 * Formats numbers for people, with three significant digits and a suitable unit. All text, tables
 * and pages use these methods, so a value reads the same everywhere and in every locale. Null is
 * formatted as {@link #NONE}. Pure.
 */
public final class Quantities {
  /** Stands for a value that is not known. */
  public static final String NONE = "n/a";

  private static final double MIN_RATIO = 0.001;

  private static final List<Unit> TIMES =
      List.of(
          new Unit("ns", 1),
          new Unit("µs", 1_000),
          new Unit("ms", 1_000_000),
          new Unit("s", 1_000_000_000));

  private static final List<Unit> SIZES =
      List.of(
          new Unit("B", 1),
          new Unit("KiB", 1L << 10),
          new Unit("MiB", 1L << 20),
          new Unit("GiB", 1L << 30));

  private Quantities() {}

  private record Unit(String name, long factor) {}

  private static Unit unit(List<Unit> units, LongPredicate smallEnough) {
    return units.reversed().stream()
        .filter(unit -> smallEnough.test(unit.factor))
        .findFirst()
        .orElse(units.getFirst());
  }

  /** Formats the value of a metric with the unit in its name, such as {@code p99Ns}. */
  public static String metricValue(String metric, Number value) {
    if (metric.equals(Metric.OPERATION_NS.label()) && value != null && value.doubleValue() < 100) {
      return digits(value.doubleValue()) + " ns"; // a mean, of which fractions matter
    }
    if (metric.endsWith("Ns")) {
      return time(value);
    }
    boolean perSecond = metric.contains("PerSecond"); // such as commitsPerSecond64Writers
    if (value != null && metric.toLowerCase(Locale.ROOT).contains("bytes")) {
      return size(value) + (perSecond ? "/s" : "");
    }
    return perSecond ? rate(value) : ratio(value);
  }

  /** Returns a time such as {@code 148 µs}; a whole number of nanoseconds has no decimals. */
  public static String time(Number ns) {
    if (ns == null) {
      return NONE;
    }
    long whole = Math.round(ns.doubleValue());
    if (whole < 0) {
      return "-" + time(-whole);
    }
    // 999.5 of one unit would be rounded to 1000 of it
    Unit unit = unit(TIMES, factor -> whole >= factor - factor / 2000);
    return (unit.factor == 1 ? number(whole) : digits((double) whole / unit.factor))
        + " "
        + unit.name;
  }

  /** Returns a configured time, with all its digits: {@code 1.5 ms}, {@code 2 min 30 s}. */
  public static String exactTime(Number time) {
    long ns = Math.round(time.doubleValue());
    if (ns >= 60_000_000_000L) {
      return duration(ns);
    }
    Unit unit = unit(TIMES, factor -> ns >= factor);
    BigDecimal number = BigDecimal.valueOf(ns).divide(BigDecimal.valueOf(unit.factor));
    return number.stripTrailingZeros().toPlainString() + " " + unit.name;
  }

  /** Returns a duration, rounded to the second: {@code 45 s}, {@code 1 h 5 min}. */
  public static String duration(long ns) {
    long seconds = Math.round(ns / 1e9);
    if (seconds < 60) {
      return seconds + " s";
    }
    long minutes = seconds / 60;
    return minutes < 60
        ? minutes + " min" + more(seconds % 60, "s")
        : minutes / 60 + " h" + more(minutes % 60, "min");
  }

  private static String more(long number, String unit) {
    return number == 0 ? "" : " " + number + " " + unit;
  }

  /** Returns a whole number such as {@code 1,234}. */
  public static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** Returns a number of things: {@code 1 block}, {@code 2 blocks}. */
  public static String count(long count, String one) {
    return number(count) + " " + one + (count == 1 ? "" : "s");
  }

  /** Returns a number per second such as {@code 6,820}. */
  public static String rate(Number perSecond) {
    return perSecond == null ? NONE : digits(perSecond.doubleValue());
  }

  /** Returns a rate on an axis: {@code 12.5k}. */
  public static String roundRate(double perSecond) {
    if (perSecond >= 1e9) {
      return plain(perSecond / 1e9) + "G";
    }
    if (perSecond >= 1e6) {
      return plain(perSecond / 1e6) + "M";
    }
    return perSecond >= 1e3 ? plain(perSecond / 1e3) + "k" : plain(perSecond);
  }

  /** Returns a ratio such as {@code 0.02}. A nonzero ratio is never rounded to zero. */
  public static String ratio(Number ratio) {
    if (ratio == null) {
      return NONE;
    }
    double value = ratio.doubleValue();
    if (value == 0) {
      return "0";
    }
    return value < MIN_RATIO
        ? "<" + MIN_RATIO
        : String.format(Locale.ROOT, value < 0.0995 ? "%.3f" : "%.2f", value);
  }

  /** Returns a factor such as {@code 41} or {@code 3.2}. */
  public static String times(double ratio) {
    return String.format(Locale.ROOT, ratio < 9.95 ? "%.1f" : "%,.0f", ratio);
  }

  /**
   * Returns a share with as many digits as the sample size supports: {@code 60 %} of 50, or {@code
   * 60.2 %} of 5,000.
   */
  public static String share(double share, long of) {
    int decimals = Math.clamp(Long.toString(of).length() - 3, 0, 3);
    return String.format(Locale.ROOT, "%." + decimals + "f %%", 100 * share);
  }

  /**
   * Returns an upper bound of a share like {@link #share}. Below 1 % it is rounded up to one digit,
   * so that it never reads as 0.
   */
  public static String upperShare(double share, long of) {
    if (share >= 0.01) {
      return share(share, of);
    }
    BigDecimal percent = BigDecimal.valueOf(share).movePointRight(2);
    return percent.round(new MathContext(1, RoundingMode.UP)).toPlainString() + " %";
  }

  /** Returns a percentage such as {@code 4.8 %}, {@code 5 %} or {@code 31 %}. */
  public static String percent(Number percent) {
    if (percent == null) {
      return NONE;
    }
    double value = percent.doubleValue();
    return plain(value < 9.95 ? Math.round(10 * value) / 10.0 : Math.round(value)) + " %";
  }

  /** Returns a change such as {@code -18.2 %}. */
  public static String change(Double percent) {
    return percent == null ? NONE : String.format(Locale.ROOT, "%+.1f %%", percent);
  }

  /** Returns a size such as {@code 64.2 KiB}; a whole number has no decimals. */
  public static String size(Number bytes) {
    if (bytes == null) {
      return NONE;
    }
    double value = bytes.doubleValue();
    Unit unit = unit(SIZES, factor -> value >= factor);
    double amount = value / unit.factor;
    String number = amount == Math.rint(amount) ? number((long) amount) : digits(amount);
    return number + " " + unit.name;
  }

  /** Returns a number without trailing zeros: {@code 0.125}, {@code 3}. */
  public static String plain(double number) {
    return String.format(Locale.ROOT, "%.3f", number).replaceFirst("\\.?0+$", "");
  }

  private static String digits(double value) {
    if (value > 0 && value < 0.0995) {
      return BigDecimal.valueOf(value)
          .round(new MathContext(3))
          .stripTrailingZeros()
          .toPlainString();
    }
    String format = value < 9.995 ? "%.2f" : value < 99.95 ? "%.1f" : "%,.0f";
    return String.format(Locale.ROOT, format, value);
  }

  /** Formats the speed of a network in its usual unit, such as {@code 95 Mbit/s}. */
  public static String bitRate(double bytesPerSecond) {
    double mbit = 8 * bytesPerSecond / 1e6;
    double value = mbit < 1000 ? mbit : mbit / 1000;
    return plain(value < 10 ? Math.round(10 * value) / 10.0 : Math.rint(value))
        + (mbit < 1000 ? " Mbit/s" : " Gbit/s");
  }
}
