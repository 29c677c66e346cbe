package org.ackmark.bench.objective;

import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.Quantity;
import org.ackmark.wal.WalOptions;

/**
 * The most that a crash may take of what was acknowledged: what somebody can bear to lose, or what
 * a setting promises not to exceed. Both bounds hold. Immutable.
 *
 * @param ns from the oldest lost write to the newest
 * @param bytes of the lost writes
 */
public record LossBound(long ns, long bytes) {
  public static final LossBound NOTHING = new LossBound(0, 0);
  public static final LossBound ANYTHING = new LossBound(Long.MAX_VALUE, Long.MAX_VALUE);
  private static final String NOTHING_IN_WORDS = "nothing";

  public LossBound {
    if (ns < 0 || bytes < 0) {
      throw new IllegalArgumentException("ns=" + ns + " bytes=" + bytes);
    }
  }

  public static LossBound ofTime(long ns) {
    return new LossBound(ns, Long.MAX_VALUE);
  }

  public static LossBound ofBytes(long bytes) {
    return new LossBound(Long.MAX_VALUE, bytes);
  }

  public static LossBound promisedBy(WalOptions options, CrashKind crash) {
    return promisedBy(TestedLog.of(options), crash);
  }

  /** Returns the most that a log loses in that crash, according to itself. */
  public static LossBound promisedBy(TestedLog log, CrashKind crash) {
    if (crash.coveredBy(log.guarantee())) {
      return NOTHING;
    }
    return log.statesWindow()
        ? new LossBound(log.options().lagNs(), log.options().lagBytes())
        : ANYTHING;
  }

  /**
   * Reads {@code nothing}, a duration such as {@code 10ms}, or a size such as {@code 1MiB}.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static LossBound parse(String text) {
    String value = text.strip();
    if (value.equalsIgnoreCase(NOTHING_IN_WORDS) || value.matches("0\\s*[A-Za-z]*")) {
      return NOTHING;
    }
    try {
      return ofTime(Quantity.ns(value));
    } catch (IllegalArgumentException notATime) {
      return ofBytes(size(value));
    }
  }

  private static long size(String value) {
    try {
      return Quantity.bytes(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "must be 'nothing', a time such as 10ms or a size such as 1MiB, not '" + value + "'", e);
    }
  }

  /** Returns whether this bound is at least as strict. */
  public boolean within(LossBound other) {
    return ns <= other.ns && bytes <= other.bytes;
  }

  public boolean isStated() {
    return !equals(ANYTHING);
  }

  /** For a sentence, after "may lose". */
  public String inWords() {
    return isStated()
        ? toString().replaceAll("(?<=[0-9])(?=[A-Za-z])", " ")
        : "any number of writes";
  }

  /** As {@link #parse} reads it; with both bounds joined by {@code and}. */
  @Override
  public String toString() {
    if (equals(NOTHING)) {
      return NOTHING_IN_WORDS;
    }
    String time = ns == Long.MAX_VALUE ? "" : Quantity.ofNs(ns);
    String size = bytes == Long.MAX_VALUE ? "" : Quantity.ofBytes(bytes);
    return isStated()
        ? time + (time.isEmpty() || size.isEmpty() ? "" : " and ") + size
        : "anything";
  }
}
