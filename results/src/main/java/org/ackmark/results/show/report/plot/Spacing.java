package org.ackmark.results.show.report.plot;

import java.util.stream.DoubleStream;
import org.ackmark.results.show.report.svg.LinearScale;
import org.ackmark.results.show.report.svg.LogScale;
import org.ackmark.results.show.report.svg.Scale;

/** How an axis spreads its values, and how far it reaches beyond them. */
public enum Spacing {
  LOGARITHMIC,
  /** Linear, from zero to a round value. */
  FROM_ZERO,
  /** From zero, but logarithmic if that would flatten the smallest values. */
  FROM_ZERO_OR_LOGARITHMIC,
  /** Linear, from zero or a negative value to the greatest value. */
  EXACT,
  /** Like {@link #EXACT}, with ticks at whole numbers only. */
  COUNTED,
  /** Linear, with a small margin on both sides. */
  PADDED,
  /** Close around the values, but not so close that noise looks like a change. */
  CLOSE,
  /** Percentages on both sides of zero. */
  CHANGE;

  /** Values that span more than this factor are too far apart for a linear axis. */
  private static final double WIDE = 12;

  /** A greater change is drawn at the edge. */
  private static final double MAX_PERCENT = 100;

  /** Returns whether an axis grows to show this value. */
  boolean reaches(double value) {
    return switch (this) {
      case LOGARITHMIC -> value > 0 && Double.isFinite(value);
      case CHANGE -> Math.abs(value) <= MAX_PERCENT;
      default -> Double.isFinite(value);
    };
  }

  Scale scale(double min, double max) {
    boolean wide = min > 0 && max > WIDE * min;
    return switch (this) {
      case LOGARITHMIC -> LogScale.around(DoubleStream.of(min, max));
      case FROM_ZERO -> LinearScale.upTo(max);
      case FROM_ZERO_OR_LOGARITHMIC -> (wide ? LOGARITHMIC : FROM_ZERO).scale(min, max);
      case EXACT, COUNTED -> new LinearScale(Math.min(0, min), max > 0 ? max : 1);
      case PADDED -> {
        double room = max > min ? 0.08 * (max - min) : 1;
        yield new LinearScale(min - room, max + room);
      }
      case CLOSE -> {
        double room = Math.max(max - min, max > 0 ? max / 2 : 1) / 8;
        yield wide
            ? LOGARITHMIC.scale(min, max)
            : new LinearScale(Math.max(0, min - room), max + room);
      }
      case CHANGE -> {
        double edge = LinearScale.upTo(Math.max(1, Math.max(-min, max))).max();
        yield new LinearScale(-edge, edge);
      }
    };
  }
}
