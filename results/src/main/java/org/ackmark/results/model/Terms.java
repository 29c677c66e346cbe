package org.ackmark.results.model;

import java.util.Locale;

/**
 * The words that all commands use for a verdict, a quorum and a loss; {@link Mark} has the signs.
 * They are for people, so they may change. JSON has values of its own, which may not.
 */
public final class Terms {
  public static final String PASSED = "Passed";
  public static final String FAILED = "Failed";

  /** Evidence is missing, or it conflicts. */
  public static final String INCONCLUSIVE = "Inconclusive";

  /** Describes a log without replicas. */
  public static final String UNREPLICATED = "unreplicated";

  /** No acknowledged write is lost. */
  public static final String NO_LOSS = "none";

  /** Nothing limits the loss of recent writes. */
  public static final String UNBOUNDED_LOSS = "unbounded";

  /** Old writes can be lost too. */
  public static final String TOTAL_LOSS = "all";

  private Terms() {}

  /** Returns a verdict as a table's cell, or for the middle of a sentence. */
  public static String cell(String verdict) {
    return verdict.toLowerCase(Locale.ROOT);
  }

  /** Returns {@code 2 of 3} for a write that 2 of 3 replicas must have. */
  public static String quorum(int writeQuorum, int replicas) {
    return writeQuorum + " of " + replicas;
  }

  /** Returns the limits of a loss that all apply, such as {@code 20 ms/4 MiB}. */
  public static String lossLimits(Iterable<String> limits) {
    return String.join("/", limits);
  }
}
