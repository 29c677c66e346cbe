package org.ackmark.bench.measure.open;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.ackmark.bench.machine.limit.LongestSpans;
import org.ackmark.bench.measure.BreakdownRecorder;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.Target;
import org.ackmark.bench.measure.Writer;
import org.ackmark.bench.measure.WriterGroup;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.latency.LatencyRecorder;
import org.ackmark.wal.AckListener;

/**
 * Tracks the records that an open-loop load test has sent but the log has not yet acknowledged, and
 * measures the latency of each record when it is acknowledged. The sending thread blocks when the
 * number of records in flight reaches its limit. Records that become due while it is blocked are
 * sent late, but their latency is still measured from their scheduled send time.
 *
 * <p>Only the sender calls {@link #send}, {@link #giveUp} and {@link #drain}. The threads that
 * receive acknowledgements call {@link #completed}. Allocates nothing per record of a bare log.
 */
public final class InFlight implements OpenLoop.Sender, AutoCloseable {

  private static final int MAX_SLOW = 20_000;

  private final Ticker ticker;
  private final int bound;
  private final Callers callers;
  private final WriterGroup group;
  private final BreakdownRecorder.Part breakdown; // null for a plain load

  // used only by the sender
  private IntSupplier sizes;
  private long sent;
  private long blockedSends;
  private long blockedNs;
  private long givenUp;
  private final LatencyRecorder givenUpTimes;

  // guarded by this; read without the lock only while no record is in flight
  private final Writer service;
  private final LatencyRecorder response;
  private final LongestSpans slowest = new LongestSpans(MAX_SLOW);
  private long acknowledgedInTime;
  private long fastestNs = Long.MAX_VALUE;

  private volatile long acknowledged; // written under this
  private volatile Throwable failure;
  private volatile Thread blocked; // the sender, while it waits for acknowledgements
  private volatile long awaited; // how many it waits for
  private volatile LongSupplier endNs;
  private volatile long clockOffsetNs; // of System.nanoTime from the ticker

  /** At most {@code bound} records are in flight at the same time. */
  InFlight(Target target, WriterGroup group, Ticker ticker, ThreadKind threads, int bound) {
    this.ticker = ticker;
    this.bound = bound;
    this.group = group;
    this.breakdown = group.breakdown() == null ? null : group.breakdown().of(target.shard());

    this.service = group.add(target.shard());
    this.response = group.addResponses();
    this.givenUpTimes = group.addResponses();
    this.callers =
        switch (threads) {
          case CALLBACKS ->
              target.log() == null
                  ? putting(target, group.records())
                  : new CallbackCaller(target, group.records());
          case EVENT_LOOP -> throw new IllegalArgumentException("threads=" + threads.label());
          case VIRTUAL ->
              new BlockedCallers(target, ticker, group, bound, Thread.ofVirtual(), this);
          case PLATFORM ->
              new BlockedCallers(target, ticker, group, bound, Thread.ofPlatform().daemon(), this);
        };
  }

  /** Returns callers without threads for a store, whose puts may complete in any order. */
  private Callers putting(Target target, Records values) {
    return (intended, front, size) -> {
      long sentNs = ticker.nowNs();
      target
          .putAsync(values.nextValue(size))
          .whenComplete((_, e) -> completed(intended, sentNs, front, size, e));
    };
  }

  /**
   * Resets the counts of a window. No record may be in flight. Acknowledgements after the end of
   * the window are timed, but do not count for the rate.
   */
  void begin(LongSupplier windowEndNs, long seed) {
    sizes = group.draws(seed);
    clockOffsetNs = System.nanoTime() - ticker.nowNs();

    givenUp = 0;
    sent = 0;
    blockedSends = 0;
    blockedNs = 0;
    acknowledgedInTime = 0;
    acknowledged = 0;
    endNs = windowEndNs;
  }

  @Override
  public void send(long intended) throws IOException {
    long front = sent - acknowledged;
    if (front >= bound) {
      awaitRoom();
      front = sent - acknowledged;
    }
    throwIfFailed();
    sent++;
    callers.send(intended, (int) front, sizes.getAsInt());
  }

  private void awaitRoom() throws IOException {
    long startNs = ticker.nowNs();
    awaitAcknowledged(sent - bound + 1);
    blockedSends++;
    blockedNs += ticker.nowNs() - startNs;
  }

  @Override
  public void giveUp(long intended) {
    givenUp++;
    givenUpTimes.record(ticker.nowNs() - intended);
  }

  /**
   * Called by any thread when a record was acknowledged, or failed.
   *
   * @param intended time at which it was due
   * @param sentNs time at which it was appended
   * @param inFront number of records in flight at that time
   * @param size index of its size
   * @param cause null if it was acknowledged
   */
  @SuppressWarnings("NonAtomicVolatileUpdate") // written under this lock alone
  void completed(long intended, long sentNs, int inFront, int size, Throwable cause) {
    long nowNs = ticker.nowNs(); // before this thread waits for the lock
    boolean wakes;
    synchronized (this) {
      if (cause == null) {
        service.committed(sentNs + clockOffsetNs, nowNs + clockOffsetNs);
        response.record(nowNs - intended);
        fastestNs = Math.min(fastestNs, nowNs - intended);
        boolean sentLate = sentNs - intended > nowNs - sentNs && inFront < bound / 2;
        slowest.add(intended, nowNs, sentLate ? SlowCommits.SENT_LATE : inFront);
        acknowledgedInTime += nowNs <= endNs.getAsLong() ? 1 : 0;
        if (breakdown != null) {
          breakdown.record(size, intended + clockOffsetNs, nowNs + clockOffsetNs);
        }
      } else if (failure == null) {
        failure = cause;
      }
      wakes = ++acknowledged == awaited;
    }
    if (wakes) {
      LockSupport.unpark(blocked);
    }
  }

  /** Waits until no record is in flight. */
  void drain() throws IOException {
    awaitAcknowledged(sent);
    throwIfFailed();
  }

  /** Sleeps until it is woken, because the polls of many senders would take whole cores. */
  private void awaitAcknowledged(long count) {
    blocked = Thread.currentThread();
    awaited = count;
    while (acknowledged < count) {
      ticker.park();
    }
  }

  private void throwIfFailed() throws IOException {
    if (failure != null) {
      throw new IOException("the log failed: " + failure.getMessage(), failure);
    }
  }

  /** Returns how many records were acknowledged before the end of the window. */
  public long acknowledgedInTime() {
    return acknowledgedInTime;
  }

  /** Returns the shortest response time of all windows so far; the largest long without any. */
  public long fastestNs() {
    return fastestNs;
  }

  public long blockedSends() {
    return blockedSends;
  }

  public long blockedNs() {
    return blockedNs;
  }

  /** Returns how many records were never sent. They count with the time that they had waited. */
  public long givenUp() {
    return givenUp;
  }

  /** Returns the slowest commits, with the notes that {@link SlowCommits} describes. */
  public LongestSpans slowest() {
    return slowest;
  }

  /** Ends the callers. No record may be in flight. */
  @Override
  public void close() {
    callers.close();
  }

  /** Sends records to the log, and reports their acknowledgements. */
  interface Callers extends AutoCloseable {
    /** Sends one record. The caller keeps the number of records in flight within the bound. */
    void send(long intendedNs, int inFront, int size) throws IOException;

    /** Ends the threads that it has started. No record may be in flight. */
    @Override
    default void close() {}
  }

  /**
   * Callers without threads: the sender appends, and the thread that has written or synced reports,
   * so that no further one must wake. The data of a record are stored at the low bits of its LSN.
   * The sender writes them before it registers the listener, and that thread reads them. Allocates
   * nothing per record.
   */
  private final class CallbackCaller implements Callers, AckListener.Brief {
    private final Target target;
    private final Records records;
    private final long[] intendedNs;
    private final long[] sentNs;
    private final int[] inFront;
    private final int[] sizes;
    private final int mask;

    /** Creates a caller for a log that acknowledges in the order of LSNs. */
    CallbackCaller(Target target, Records records) {
      this.target = target;
      this.records = records;
      int slots = Integer.highestOneBit(bound) << 1;
      this.mask = slots - 1;
      this.intendedNs = new long[slots];
      this.sentNs = new long[slots];
      this.inFront = new int[slots];
      this.sizes = new int[slots];
    }

    @Override
    public void send(long intended, int front, int size) throws IOException {
      long nowNs = ticker.nowNs();
      long lsn = target.append(records.next(size));
      int slot = (int) lsn & mask;
      intendedNs[slot] = intended;
      sentNs[slot] = nowNs;
      inFront[slot] = front;
      sizes[slot] = size;
      target.log().commit(lsn, this);
    }

    @Override
    public void completed(long lsn, IOException failure) {
      int slot = (int) lsn & mask;
      InFlight.this.completed(intendedNs[slot], sentNs[slot], inFront[slot], sizes[slot], failure);
    }
  }
}
