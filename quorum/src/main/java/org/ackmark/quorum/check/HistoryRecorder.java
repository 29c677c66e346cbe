package org.ackmark.quorum.check;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Records client reads and writes as a {@link History} for consistency checking. Each operation
 * costs two clock readings and one atomic increment, without locks or allocation. Thread-safe; one
 * thread may invoke an operation and another complete it.
 *
 * <p>Memory is allocated in chunks, each twice as large as the previous chunk. A short history
 * therefore needs little memory, and a long history leaves at most half of its memory unused. A
 * history can hold at most 2^30 operations.
 *
 * <pre>
 *   long id = recorder.invoke(alice, "x", Kind.WRITE, 17); // record the start of the operation
 *   store.put(x, 17);                                      // run the operation
 *   recorder.ok(id);                                       // record its outcome: ok, fail or info
 * </pre>
 */
public final class HistoryRecorder {
  private static final VarHandle STATE = MethodHandles.arrayElementVarHandle(byte[].class);
  private static final int FIRST_CHUNK_BITS = 8;
  private static final int CHUNKS = 30 - FIRST_CHUNK_BITS;
  private static final long MAX_OPERATIONS = (1L << 30) - (1L << FIRST_CHUNK_BITS);

  private final LongSupplier nowNs;
  private final Map<String, Integer> keyNumbers = new ConcurrentHashMap<>();

  /** The keys by number; guarded by itself. */
  private final List<String> keys = new ArrayList<>();

  private final AtomicLong next = new AtomicLong();
  private final AtomicReferenceArray<Columns> chunks = new AtomicReferenceArray<>(CHUNKS);

  private HistoryRecorder(LongSupplier nowNs) {
    this.nowNs = nowNs;
  }

  /**
   * Creates a recorder. Its times count from now.
   *
   * @param nowNs a clock in nanoseconds, monotonic and the same for all threads, such as {@code
   *     System::nanoTime}
   */
  public static HistoryRecorder of(LongSupplier nowNs) {
    long originNs = nowNs.getAsLong();
    return new HistoryRecorder(() -> nowNs.getAsLong() - originNs);
  }

  /**
   * Like {@link #of}, but each recorded time is later than the one before, by a nanosecond if the
   * clock has not advanced. Meant for simulations: events at the same virtual time still happen in
   * an order, and equal times would count as concurrent and hide violations. Also correct with many
   * threads, but costs another contended increment.
   */
  public static HistoryRecorder ordered(LongSupplier nowNs) {
    long originNs = nowNs.getAsLong();
    AtomicLong last = new AtomicLong(-1);
    LongUnaryOperator advance = before -> Math.max(before + 1, nowNs.getAsLong() - originNs);
    return new HistoryRecorder(() -> last.updateAndGet(advance));
  }

  /**
   * Records the start of an operation; call it immediately before the operation.
   *
   * @param value the value to write, unique among the writes of this key; ignored for a read
   * @return a ticket that identifies the operation when it ends
   */
  public long invoke(int client, String key, Kind kind, long value) {
    if (client < 0 || (kind == Kind.WRITE && value == Operation.ABSENT)) {
      throw new IllegalArgumentException("client=" + client + ", value=" + value);
    }
    int keyNumber = numberOf(key);
    long ticket = next.getAndIncrement();
    Columns chunk = chunkOf(ticket);
    int row = rowOf(ticket);
    chunk.client[row] = client;
    chunk.key[row] = keyNumber;
    chunk.write[row] = kind == Kind.WRITE;
    chunk.value[row] = kind == Kind.WRITE ? value : Operation.ABSENT;
    chunk.invokedNs[row] = nowNs.getAsLong();
    STATE.setRelease(chunk.state, row, Columns.OPEN);
    return ticket;
  }

  /** Records that a write has succeeded. */
  public void ok(long ticket) {
    if (!chunkOf(ticket).write[rowOf(ticket)]) {
      throw new IllegalArgumentException(
          "ticket=" + ticket + ": the operation is a read, so ok() needs the value that was read");
    }
    complete(ticket, Outcome.OK, chunkOf(ticket).value[rowOf(ticket)]);
  }

  /**
   * Records that a read has returned {@code value}; {@link Operation#ABSENT} when it found none.
   */
  public void ok(long ticket, long value) {
    if (chunkOf(ticket).write[rowOf(ticket)]) {
      throw new IllegalArgumentException(
          "value=" + value + ": the operation is a write, which returns no value");
    }
    complete(ticket, Outcome.OK, value);
  }

  /** Records that an operation certainly did not happen and never will. */
  public void fail(long ticket) {
    complete(ticket, Outcome.FAIL, chunkOf(ticket).value[rowOf(ticket)]);
  }

  /**
   * Records that the outcome is unknown, for example after a timeout or an error. An operation that
   * is never completed means the same, but has no end time.
   */
  public void info(long ticket) {
    complete(ticket, Outcome.INFO, chunkOf(ticket).value[rowOf(ticket)]);
  }

  private void complete(long ticket, Outcome outcome, long value) {
    long completedNs = nowNs.getAsLong();
    Columns chunk = chunkOf(ticket);
    int row = rowOf(ticket);
    if ((byte) STATE.getAcquire(chunk.state, row) != Columns.OPEN) {
      throw new IllegalStateException("ticket=" + ticket + " is already completed");
    }
    chunk.value[row] = value;
    chunk.completedNs[row] = completedNs;
    STATE.setRelease(chunk.state, row, Columns.stateOf(outcome));
  }

  /**
   * Returns everything recorded so far. Operations that have not completed are indeterminate. Other
   * threads may continue to record. Outcomes are read before the invocations are counted, so the
   * write of every value that a read in this history returned is also in it.
   */
  public History history() {
    long completable = next.get();
    byte[] states = new byte[Math.toIntExact(completable)];
    for (int i = 0; i < states.length; i++) {
      states[i] = (byte) STATE.getAcquire(chunkOf(i).state, rowOf(i));
    }
    Columns columns = new Columns(Math.toIntExact(next.get()));
    for (int i = 0; i < columns.state.length; i++) {
      copy(i, i < states.length ? states[i] : Columns.OPEN, columns);
    }
    synchronized (keys) {
      return new History(keys, columns);
    }
  }

  private void copy(int ticket, byte state, Columns to) {
    Columns chunk = chunkOf(ticket);
    int row = rowOf(ticket);
    while ((byte) STATE.getAcquire(chunk.state, row) == Columns.EMPTY) {
      Thread.onSpinWait(); // another thread is in invoke and has not filled the row yet
    }
    to.copyInvocation(ticket, chunk, row);
    boolean complete = state > Columns.OPEN;
    to.state[ticket] = complete ? state : Columns.stateOf(Outcome.INFO);
    to.completedNs[ticket] = complete ? chunk.completedNs[row] : Operation.NEVER;
    boolean hasValue = chunk.write[row] || state == Columns.stateOf(Outcome.OK);
    to.value[ticket] = hasValue ? chunk.value[row] : Operation.ABSENT;
  }

  private int numberOf(String key) {
    Integer number = keyNumbers.get(key);
    return number != null ? number : keyNumbers.computeIfAbsent(key, this::nextNumber);
  }

  private Integer nextNumber(String key) {
    synchronized (keys) {
      keys.add(key);
      return keys.size() - 1;
    }
  }

  private Columns chunkOf(long ticket) {
    if (ticket < 0 || ticket >= MAX_OPERATIONS) {
      throw new IllegalArgumentException("ticket=" + ticket);
    }
    int number = bitsOf(ticket) - FIRST_CHUNK_BITS;
    Columns chunk = chunks.get(number);
    if (chunk == null) {
      chunks.compareAndSet(number, null, new Columns(1 << bitsOf(ticket)));
      chunk = chunks.get(number);
    }
    return chunk;
  }

  private static int rowOf(long ticket) {
    return (int) (shifted(ticket) - (1L << bitsOf(ticket)));
  }

  /** Chunk c has 2^c rows and holds the tickets whose shifted number has c + 1 bits. */
  private static int bitsOf(long ticket) {
    return Long.SIZE - 1 - Long.numberOfLeadingZeros(shifted(ticket));
  }

  private static long shifted(long ticket) {
    return ticket + (1L << FIRST_CHUNK_BITS);
  }
}
