package org.ackmark.results.judge.limit;

import org.ackmark.results.model.Quantities;

/**
 * The count, total duration and maximum duration of one type of process pause, such as garbage
 * collection. Immutable.
 */
public record Pauses(long count, long totalNs, long longestNs) {
  public static final Pauses NONE = new Pauses(0, 0, 0);

  public Pauses plus(long lengthNs) {
    return new Pauses(count + 1, totalNs + lengthNs, Math.max(longestNs, lengthNs));
  }

  /** Returns {@code 50 times for up to 15.1 ms, 14 % of the time}. */
  public String describe(long elapsedNs) {
    return "%s for up to %s, %s of the time"
        .formatted(
            count == 1 ? "once" : Quantities.count(count, "time"),
            Quantities.time(longestNs),
            Quantities.percent(100.0 * totalNs / elapsedNs));
  }
}
