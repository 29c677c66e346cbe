package org.ackmark.quorum.check;

/**
 * A brute-force linearizability checker for short register histories, which tries all operation
 * orders. Tests use it as the reference for {@link RegisterChecker}. Values need not be unique.
 * Thread-safe.
 */
public final class ExhaustiveChecker {
  /**
   * The maximum number of operations on one key. If all of them were concurrent, the search would
   * try 2^20 states.
   */
  public static final int MOST_OPERATIONS = 20;

  private ExhaustiveChecker() {}

  /**
   * Searches each key for a legal order that respects the real-time order of non-overlapping
   * operations.
   *
   * @throws IllegalArgumentException when a key has more than {@link #MOST_OPERATIONS} operations
   */
  public static boolean linearizable(History history) {
    return history.keys().stream()
        .map(
            key -> new OrderSearch(history.operationsOn(key), Operation::precedes, MOST_OPERATIONS))
        .allMatch(OrderSearch::succeeds);
  }
}
