package org.ackmark.quorum.check;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the history of one key in the EDN format that the Knossos and Jepsen checkers read. Each
 * key needs its own file, which is checked with {@code knossos --model register FILE}.
 *
 * <pre>
 *   {:process 1, :type :invoke, :f :write, :value 7, :time 10}
 *   {:process 1, :type :ok, :f :write, :value 7, :time 20}
 * </pre>
 *
 * <p>The output meets the requirements of those tools:
 *
 * <ul>
 *   <li>A process has at most one open operation, and starts no further operation after an
 *       indeterminate result ({@code :info}). A client that continues after a timeout, or has
 *       several open operations, appears as several processes.
 *   <li>If one operation starts at exactly the time at which another ends, the two must count as
 *       concurrent. The start event is therefore written before the end event.
 *   <li>Knossos accepts a read of {@code nil} whatever the register holds, so {@code nil} can't
 *       represent a missing value. The output uses 0 instead, and begins with a write of 0 by
 *       process 0.
 * </ul>
 */
public final class HistoryEdn {
  private static final int INITIAL_WRITER = 0;

  private final BufferedWriter out;
  private final Map<Integer, Deque<Integer>> idleByClient = new HashMap<>();

  /** Compares operations by identity, because a client may have two equal operations open. */
  private final IdentityHashMap<Operation, Integer> open = new IdentityHashMap<>();

  private int lastProcess = INITIAL_WRITER;

  private HistoryEdn(BufferedWriter out) {
    this.out = out;
  }

  /**
   * Writes the operations on that key and replaces the file's contents. Blocks; the file is not
   * synced.
   *
   * @throws IllegalArgumentException when the history has no operation on the key
   */
  public static void write(History history, String key, Path file) throws IOException {
    if (!history.keys().contains(key)) {
      throw new IllegalArgumentException("key=" + key);
    }
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      new HistoryEdn(out).writeAll(events(history.operationsOn(key)));
    }
  }

  private static List<Event> events(List<Operation> operations) {
    return operations.stream()
        .flatMap(o -> Stream.of(new Event(o, false), new Event(o, true)))
        .filter(event -> event.timeNs() < Operation.NEVER)
        .sorted(Comparator.comparingLong(Event::timeNs).thenComparing(Event::completion))
        .toList();
  }

  private void writeAll(List<Event> events) throws IOException {
    if (!events.isEmpty()) {
      line(INITIAL_WRITER, "invoke", Kind.WRITE, "0", events.getFirst().timeNs());
      line(INITIAL_WRITER, "ok", Kind.WRITE, "0", events.getFirst().timeNs());
    }
    for (Event event : events) {
      int process = event.completion ? end(event.operation) : begin(event.operation);
      line(process, event.type(), event.operation.kind(), event.value(), event.timeNs());
    }
  }

  private int begin(Operation operation) {
    Integer idle = idleOf(operation).poll();
    int process = idle == null ? ++lastProcess : idle;
    open.put(operation, process);
    return process;
  }

  private int end(Operation operation) {
    int process = open.remove(operation);
    if (operation.outcome() != Outcome.INFO) {
      idleOf(operation).add(process);
    }
    return process;
  }

  private Deque<Integer> idleOf(Operation operation) {
    return idleByClient.computeIfAbsent(operation.client(), client -> new ArrayDeque<>());
  }

  private void line(int process, String type, Kind kind, String value, long timeNs)
      throws IOException {
    out.write(
        "{:process %s, :type :%s, :f :%s, :value %s, :time %s}\n"
            .formatted(process, type, Operation.lower(kind), value, timeNs));
  }

  /** The invocation or the completion of an operation. */
  private record Event(Operation operation, boolean completion) {
    long timeNs() {
      return completion ? operation.completedNs() : operation.invokedNs();
    }

    String type() {
      return completion ? Operation.lower(operation.outcome()) : "invoke";
    }

    String value() {
      boolean known = completion && operation.outcome() == Outcome.OK;
      return known || operation.isWrite() ? String.valueOf(operation.value()) : "nil";
    }
  }
}
