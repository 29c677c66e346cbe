package org.ackmark.quorum.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Searches by brute force for a sequential order of a history's reads and writes in which every
 * read returns the latest value written to its key. This is the search of Wing and Gong ("Testing
 * and verifying concurrent objects", 1993), extended with a cache so that no state is visited twice
 * (Lowe, "Testing for linearizability", 2017). Its time is exponential in the number of operations
 * that may be concurrent. It is independent of the algorithm in {@link RegisterChecker}, so it can
 * verify that checker.
 *
 * <p>A successful operation must appear in the order. A write with an unknown outcome may appear or
 * be omitted. All other operations are ignored.
 */
final class OrderSearch {
  private final List<Operation> operations;

  /** For each operation a bit mask of those that must come before it. */
  private final long[] before;

  /** Bit mask of the operations that must have a place. */
  private final long required;

  private final Set<State> seen = new HashSet<>();

  /**
   * Creates a search over all these operations together.
   *
   * @param precedes whether the first operation, a successful one, must come before the second
   * @param maxOperations the maximum number of operations to accept, below 64
   */
  OrderSearch(List<Operation> all, BiPredicate<Operation, Operation> precedes, int maxOperations) {
    operations = all.stream().filter(OrderSearch::says).toList();
    if (operations.size() > maxOperations) {
      throw new IllegalArgumentException(
          "operations=%s: the history is too long for an exhaustive search; the limit is %s"
              .formatted(operations.size(), maxOperations));
    }
    required = maskOf(o -> o.outcome() == Outcome.OK);
    before = new long[operations.size()];
    for (int i = 0; i < before.length; i++) {
      Operation later = operations.get(i);
      before[i] = required & maskOf(o -> precedes.test(o, later));
    }
  }

  private static boolean says(Operation operation) {
    return switch (operation.outcome()) {
      case OK -> true;
      case FAIL -> false;
      case INFO -> operation.kind() == Kind.WRITE;
    };
  }

  private long maskOf(Predicate<Operation> chosen) {
    long mask = 0;
    for (int i = 0; i < operations.size(); i++) {
      mask |= chosen.test(operations.get(i)) ? 1L << i : 0;
    }
    return mask;
  }

  boolean succeeds() {
    return succeedsFrom(new State(0, Map.of()));
  }

  private boolean succeedsFrom(State state) {
    if ((state.placed & required) == required) {
      return true;
    }
    if (!seen.add(state)) {
      return false;
    }
    for (int i = 0; i < before.length; i++) {
      if (mayComeNext(i, state) && succeedsFrom(state.with(i, operations.get(i)))) {
        return true;
      }
    }
    return false;
  }

  private boolean mayComeNext(int index, State state) {
    boolean free = (state.placed & 1L << index) == 0;
    boolean ready = (before[index] & ~state.placed) == 0;
    return free && ready && state.allows(operations.get(index));
  }

  /**
   * Bit mask of the operations that have a place, and the values of the registers written so far.
   */
  private record State(long placed, Map<String, Long> values) {
    boolean allows(Operation operation) {
      return operation.kind() == Kind.WRITE
          || operation.value() == values.getOrDefault(operation.key(), Operation.ABSENT);
    }

    State with(int index, Operation operation) {
      long more = placed | 1L << index;
      if (operation.kind() == Kind.READ) {
        return new State(more, values);
      }
      Map<String, Long> written = new HashMap<>(values);
      written.put(operation.key(), operation.value());
      return new State(more, written);
    }
  }
}
