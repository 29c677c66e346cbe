package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.commit.Epoch;
import org.ackmark.wal.commit.ListenerQueue;
import org.ackmark.wal.commit.Waiters;
import org.ackmark.wal.commit.Watermarks;

/**
 * Tracks the threads and listeners that wait for a replicated log to acknowledge records, and
 * enforces their timeout. Listeners run on an executor provided by {@link Workers}. Listeners that
 * wait for the same durability level are called in LSN order. Thread-safe.
 */
final class Acknowledgements {
  /** The log's watermarks, and callbacks for awaited records. */
  interface Source extends Watermarks {
    long appendedLsn();

    /** Returns the exception for a record that did not reach the level within the timeout. */
    IOException tooLate(long lsn, Level level);

    /** Makes the log bring the record to the level; waiting callers learn of a failure. */
    void pursue(long lsn, Level level);

    /** Fails the log permanently, because listeners could otherwise be left waiting. */
    void failed(Throwable cause);
  }

  private static final long FOREVER_NS = Long.MAX_VALUE / 2;

  private record Waiting(AckListener listener, long deadlineNs) implements AckListener {
    @Override
    public void completed(long lsn, IOException failure) {
      listener.completed(lsn, failure);
    }
  }

  private final Source source;
  private final Workers workers;
  private final Timer timer;
  private final long timeoutNs;
  private final Map<Level, ListenerQueue> queues = new EnumMap<>(Level.class);
  private final Map<Level, Waiters> waiters = new EnumMap<>(Level.class);
  private final Map<Level, Waiters.Settled> settled = new EnumMap<>(Level.class);
  private final Map<Level, Waiters> followers = new EnumMap<>(Level.class); // of the log's tail
  private final Map<Level, Waiters.Settled> reached = new EnumMap<>(Level.class);
  private final Queue<Runnable> deliveries = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean delivering = new AtomicBoolean();

  private final AtomicBoolean watching = new AtomicBoolean(); // a deadline check is scheduled

  private volatile Epoch epoch = new Epoch(); // written by the truncating thread

  private volatile Thread listenerThread; // the thread that calls listeners now, or null
  private AwaitedLsns wantedByListeners =
      new AwaitedLsns(); // used by the thread that calls listeners

  Acknowledgements(Source source, Workers workers, Timer timer, long timeoutNs) {
    this.source = source;
    this.workers = workers;
    this.timer = timer;
    this.timeoutNs = timeoutNs;
    for (Level level : Level.values()) {
      queues.put(level, new ListenerQueue(() -> source.lsnAt(level)));
      waiters.put(level, new Waiters());
      settled.put(level, lsn -> isSettled(lsn, level));
      followers.put(level, new Waiters());
      reached.put(level, lsn -> lsn <= source.lsnAt(level) || source.ended() != null);
    }
  }

  private boolean isSettled(long lsn, Level level) {
    return lsn <= source.lsnAt(level)
        || source.ended() != null
        || lsn > source.appendedLsn(); // it was truncated
  }

  /** The current epoch; must be read before an LSN is compared with the appended one. */
  Epoch epoch() {
    return epoch;
  }

  void add(long lsn, Epoch since, Level level, AckListener listener) throws IOException {
    if (!queues.get(level).add(lsn, since, new Waiting(listener, timer.nowNs() + timeoutNs))) {
      throw new WalClosedException("the log is closed, so it can't acknowledge lsn=" + lsn);
    }
    try {
      if (lsn <= source.lsnAt(level) || source.ended() != null) {
        deliverSoon();
      }
      watchUnlessWatched();
    } catch (Error e) {
      source.failed(e); // the listener learns of it
    }
  }

  private void watchUnlessWatched() {
    if (!watching.get() && watching.compareAndSet(false, true)) {
      timer.schedule(timeoutNs, this::expire);
    }
  }

  /** Finds the listeners whose time is over, and the time that the next one has left. */
  private final class ExpiryScan implements Predicate<AckListener> {
    private final long nowNs = timer.nowNs();
    private long leftNs = Long.MAX_VALUE;

    @Override
    public boolean test(AckListener listener) {
      long ownNs = ((Waiting) listener).deadlineNs - nowNs;
      leftNs = ownNs > 0 ? Math.min(leftNs, ownNs) : leftNs;
      return ownNs <= 0;
    }
  }

  /** Runs rarely, because no listener can be late before the timeout has passed. */
  private void expire() {
    try {
      deliveries.add(this::failLate);
      deliverSoon();
    } catch (Error e) {
      source.failed(e);
    }
  }

  /** Fails late listeners; runs after the listeners whose record has reached its level. */
  private void failLate() {
    ExpiryScan scan = new ExpiryScan();
    queues.forEach((level, queue) ->
        queue.removeIf(scan, (each, lsn) -> deliveries.add(() -> failLate(each, lsn, level))));
    if (scan.leftNs < Long.MAX_VALUE) {
      timer.schedule(scan.leftNs, this::expire);
    } else {
      watching.set(false);
      if (queues.values().stream().anyMatch(queue -> !queue.isEmpty())) {
        watchUnlessWatched(); // for listeners added meanwhile, which relied on this check
      }
    }
  }

  private void failLate(AckListener late, long lsn, Level level) {
    IOException ended = source.ended();
    ListenerQueue.tell(late, lsn, ended != null ? ended : source.tooLate(lsn, level));
  }

  /** Returns false at the deadline, when the log has ended, and when the record was truncated. */
  boolean await(long lsn, Epoch since, Level level, long deadlineNs) throws InterruptedException {
    if (!workers.mayBlock()) {
      throw new IllegalStateException(
          "lsn="
              + lsn
              + ": a blocking wait is not allowed in an acknowledgement listener or in a"
              + " simulation");
    }
    waiters.get(level).await(lsn, since, settled.get(level), deadlineNs);
    return lsn <= source.lsnAt(level) && !since.hasLost(lsn); // in this order: LSNs are reused
  }

  /** Sleeps until {@code lsn} is at the level, is truncated, or the log ends; without a timeout. */
  void awaitPassively(long lsn, Epoch since, Level level) throws InterruptedException {
    followers.get(level).await(lsn, since, reached.get(level), System.nanoTime() + FOREVER_NS);
  }

  /** Must be called when a watermark has moved or the log has ended. */
  void moved() {
    boolean listened = !deliveries.isEmpty();
    for (Level level : Level.values()) {
      waiters.get(level).wake(settled.get(level));
      followers.get(level).wake(reached.get(level));
      listened |= !queues.get(level).isEmpty();
    }
    if (listened) { // listeners added from now on check the watermarks first
      deliverSoon();
    }
  }

  private void deliverSoon() {
    if (delivering.compareAndSet(false, true)) {
      try {
        workers.completions().execute(this::deliver);
      } catch (Throwable e) {
        delivering.set(false);
        throw e;
      }
    }
  }

  /**
   * Defers a listener's commit request until all listeners have run. If 64 listeners commit again,
   * the log then sends one message and syncs once, instead of sending the first record separately.
   *
   * @return false when the caller is not a listener
   */
  boolean noteIfListener(long lsn, Level level) {
    if (!isListener()) {
      return false;
    }
    wantedByListeners.raise(level, lsn);
    return true;
  }

  boolean isListener() {
    return Thread.currentThread() == listenerThread;
  }

  private void deliver() {
    delivering.set(false);
    listenerThread = Thread.currentThread();
    try {
      try {
        callListeners();
      } finally {
        listenerThread = null;
      }
      pursue();
    } catch (Error e) {
      source.failed(e); // which delivers again
    }
  }

  private void pursue() {
    AwaitedLsns those = wantedByListeners;
    wantedByListeners = new AwaitedLsns();
    for (Level level : Level.values()) {
      if (those.lsnAt(level) > 0) {
        source.pursue(those.lsnAt(level), level);
      }
    }
  }

  private void callListeners() {
    // Read before the watermarks, so that records that reached their level before the end succeed.
    IOException ended = source.ended();
    for (Level level : Level.values()) {
      queues.get(level).tell(ended);
    }
    for (Runnable delivery = deliveries.peek(); delivery != null; delivery = deliveries.peek()) {
      delivery.run(); // throws only before it has called its listener
      deliveries.remove(delivery);
    }
  }

  /** Fails the threads and listeners that wait for records that were truncated. */
  void cutAfter(long lsn) {
    epoch.cutAfter(lsn); // first, so that a listener added too late to be failed here is refused
    IOException cut = new IOException("the log was truncated after lsn=" + lsn);
    for (ListenerQueue queue : queues.values()) {
      queue.removeAbove(
          lsn, (listener, at) -> deliveries.add(() -> ListenerQueue.tell(listener, at, cut)));
    }
    epoch = epoch.next();
    moved();
  }

  /** Called when the log has ended: calls all remaining listeners, and accepts no more. */
  void close() {
    queues.values().forEach(ListenerQueue::close);
    moved();
    if (workers.mayBlock() || isListener()) {
      workers.completions().execute(this::deliver); // an earlier delivery may be too late
    } else {
      deliver();
    }
  }
}
