package org.ackmark.quorum.check;

import java.util.function.BiPredicate;

/**
 * Checks whether a short history is sequentially consistent (Lamport, 1979): whether there is a
 * legal order that keeps the order of each client's own operations, regardless of real-time order
 * between clients. This is weaker than linearizability: a client may read old values as long as it
 * never goes back to older ones. Sequential consistency can't be checked one key at a time, so all
 * keys are searched together. Thread-safe.
 */
public final class SequentialChecker {
  /**
   * The maximum number of operations. The time of the search is exponential in the number of
   * clients, not in the number of their operations.
   */
  public static final int MOST_OPERATIONS = 40;

  private SequentialChecker() {}

  /**
   * Searches for such an order. An indeterminate write comes after its client's earlier operations,
   * at any time or never. The client's next operations do not have to come after it.
   *
   * @throws IllegalArgumentException when there are more than {@link #MOST_OPERATIONS} operations
   */
  public static boolean sequential(History history) {
    BiPredicate<Operation, Operation> inProgram =
        (one, other) -> one.client() == other.client() && one.precedes(other);
    return new OrderSearch(history.operations().toList(), inProgram, MOST_OPERATIONS).succeeds();
  }
}
