package org.ackmark.quorum.check;

import java.util.List;

/**
 * A linearizability violation on one key. Immutable.
 *
 * @param operations operations that have no legal order; the set is minimal, so removing any read
 *     makes the remaining operations linearizable
 * @param explanation a readable explanation with one line for each step of the contradiction
 */
public record Violation(String key, Rule rule, List<Operation> operations, String explanation) {
  /** Copies the list. */
  public Violation {
    operations = List.copyOf(operations);
  }

  @Override
  public String toString() {
    return "key " + key + " (" + rule + "): " + explanation;
  }
}
