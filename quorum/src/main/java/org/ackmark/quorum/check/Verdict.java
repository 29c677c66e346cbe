package org.ackmark.quorum.check;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a linearizability check. Immutable.
 *
 * @param operations number of operations that were checked
 * @param keys number of registers
 * @param violations the first violation found in each register that is not linearizable
 */
public record Verdict(long operations, int keys, List<Violation> violations) {
  /** Copies the list. */
  public Verdict {
    violations = List.copyOf(violations);
  }

  /** Whether every register, and therefore the whole store, is linearizable. */
  public boolean linearizable() {
    return violations.isEmpty();
  }

  @Override
  public String toString() {
    String what = operations + " operations on " + keys + " keys: ";
    return linearizable()
        ? what + "linearizable"
        : violations.stream()
            .map(Violation::toString)
            .collect(Collectors.joining("\n", what + "not linearizable\n", ""));
  }
}
