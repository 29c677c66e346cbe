package org.ackmark.quorum.check;

import java.util.Locale;

/**
 * One client read or write of a register, as recorded in a history. Immutable.
 *
 * @param client the client's number, from 0
 * @param key the register
 * @param value the value that was written, or that a successful read returned; {@link #ABSENT} for
 *     a read that found nothing or did not succeed
 * @param invokedNs a time not later than the actual beginning, on a clock that all clients share
 * @param completedNs a time not earlier than the actual end, or the time when the client gave up;
 *     {@link #NEVER} if the client is still waiting. An operation with an unknown outcome may take
 *     effect even after this time
 */
public record Operation(
    int client,
    String key,
    Kind kind,
    long value,
    long invokedNs,
    long completedNs,
    Outcome outcome) {
  /** The value of a register before its first write; no operation may write it. */
  public static final long ABSENT = 0;

  /** The completion time of an operation that has not completed. */
  public static final long NEVER = Long.MAX_VALUE;

  /**
   * Checks that the values are consistent.
   *
   * @throws IllegalArgumentException with the name of the invalid field
   */
  public Operation {
    require(client >= 0, "client", client);
    require(key != null, "key", key);
    require(kind != null && outcome != null, "kind", kind + ", outcome=" + outcome);
    require(kind == Kind.READ || value != ABSENT, "value", value);
    require(kind == Kind.WRITE || outcome == Outcome.OK || value == ABSENT, "value", value);
    require(invokedNs > Long.MIN_VALUE, "invokedNs", invokedNs);
    require(completedNs >= invokedNs, "completedNs", completedNs);
    require(completedNs < NEVER || outcome == Outcome.INFO, "completedNs", completedNs);
  }

  static void require(boolean valid, String name, Object value) {
    if (!valid) {
      throw new IllegalArgumentException(name + "=" + value);
    }
  }

  /** Returns a successful read. */
  public static Operation read(int client, String key, long value, long invokedNs, long endNs) {
    return new Operation(client, key, Kind.READ, value, invokedNs, endNs, Outcome.OK);
  }

  /** Returns a successful write. */
  public static Operation write(int client, String key, long value, long invokedNs, long endNs) {
    return new Operation(client, key, Kind.WRITE, value, invokedNs, endNs, Outcome.OK);
  }

  /** Returns the same call with another outcome. A read that did not succeed has no value. */
  public Operation ended(Outcome other) {
    long known = kind == Kind.WRITE || other == Outcome.OK ? value : ABSENT;
    return new Operation(client, key, kind, known, invokedNs, completedNs, other);
  }

  /** Whether it is a write. */
  public boolean isWrite() {
    return kind == Kind.WRITE;
  }

  /**
   * The time by which the operation must have taken effect: its completion if it succeeded,
   * otherwise {@link #NEVER}.
   */
  public long endNs() {
    return outcome == Outcome.OK ? completedNs : NEVER;
  }

  /**
   * Whether this operation had ended when the other one began. Intervals are closed, as in
   * Porcupine: an operation that ends exactly when another begins is concurrent with it.
   */
  public boolean precedes(Operation other) {
    return endNs() < other.invokedNs;
  }

  @Override
  public String toString() {
    String what = isWrite() ? "write " + value : "read " + valueName(value);
    String end = outcome == Outcome.OK ? String.valueOf(completedNs) : "?";
    String how = outcome == Outcome.OK ? "" : " " + lower(outcome);
    return what + " by client " + client + " [" + invokedNs + ", " + end + "]" + how;
  }

  static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  static String valueName(long value) {
    return value == ABSENT ? "nothing" : String.valueOf(value);
  }
}
