package org.ackmark.quorum.check;

import java.util.Arrays;

/**
 * Stores a history of client reads and writes in primitive arrays, one array per column. Each
 * operation is a row of 34 bytes. Not thread-safe. {@link HistoryRecorder} makes a row visible to
 * other threads by writing its {@code state} column last. {@link History} never changes the
 * columns.
 */
final class Columns {
  /** The states of a row. 0, the value in a new array, is a row that is not filled yet. */
  static final byte EMPTY = 0;

  static final byte OPEN = 1;

  private static final Outcome[] OUTCOMES = Outcome.values();

  final int[] client;
  final int[] key;
  final long[] value;
  final long[] invokedNs;
  final long[] completedNs;
  final boolean[] write;
  final byte[] state;

  Columns(int rows) {
    client = new int[rows];
    key = new int[rows];
    value = new long[rows];
    invokedNs = new long[rows];
    completedNs = new long[rows];
    write = new boolean[rows];
    state = new byte[rows];
  }

  /** Returns the state of a row with this outcome, which is above {@link #OPEN}. */
  static byte stateOf(Outcome outcome) {
    return (byte) (OPEN + 1 + Arrays.asList(OUTCOMES).indexOf(outcome));
  }

  Outcome outcome(int row) {
    return OUTCOMES[state[row] - OPEN - 1];
  }

  void set(int row, Operation operation, int keyNumber) {
    client[row] = operation.client();
    key[row] = keyNumber;
    value[row] = operation.value();
    invokedNs[row] = operation.invokedNs();
    completedNs[row] = operation.completedNs();
    write[row] = operation.isWrite();
    state[row] = stateOf(operation.outcome());
  }

  void copyInvocation(int row, Columns from, int fromRow) {
    client[row] = from.client[fromRow];
    key[row] = from.key[fromRow];
    invokedNs[row] = from.invokedNs[fromRow];
    write[row] = from.write[fromRow];
  }
}
