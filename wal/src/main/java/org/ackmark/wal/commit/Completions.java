package org.ackmark.wal.commit;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.thread.Joining;

/**
 * Invokes a log's acknowledgement listeners. They normally run on a dedicated completion thread,
 * which starts when the first listener is added. {@linkplain AckListener.Brief Non-blocking}
 * listeners run directly on the thread that advanced the written or durable LSN.
 *
 * <p>The completion thread spins only while it waits for a write to the page cache. It sleeps
 * during device I/O, because in a virtual machine a spinning thread competes for CPUs with the
 * host's device emulation. In measurements, spinning made {@code fdatasync} take 10 to 80 % longer,
 * which outweighs the cost of waking the thread.
 */
final class Completions {
  /** Longer than a write to the page cache takes. */
  private static final long SPIN_NS = 20_000;

  private static final VarHandle BRIEF_CALLER;

  static {
    try {
      BRIEF_CALLER =
          MethodHandles.lookup().findVarHandle(Completions.class, "briefCaller", Thread.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final Progress progress;
  private final Parking parking = new Parking();
  private final Listeners listeners;
  private final Listeners brief;
  private final BooleanSupplier ready = this::isReady;

  private final Queue<Runnable> cutListeners = new ConcurrentLinkedQueue<>();
  private volatile Thread thread;
  private volatile Thread briefCaller; // calls brief listeners now; null: no thread does
  private volatile boolean closed;
  private final AtomicInteger levels = new AtomicInteger(); // a bit for each that was awaited
  private volatile boolean batched;

  private Runnable whenDone = () -> {};

  Completions(Progress progress) {
    this.progress = progress;
    this.listeners = new Listeners(progress);
    this.brief = new Listeners(progress);
  }

  /** Sets what the completion thread runs each time it has called all listeners that were due. */
  void afterListeners(Runnable action) {
    whenDone = action;
  }

  /** Adds the listener unless it throws. The caller must then call {@link #added}. */
  void add(long lsn, Epoch epoch, Level level, AckListener listener) throws IOException {
    if ((levels.get() & bit(level)) == 0) {
      levels.accumulateAndGet(bit(level), (old, bit) -> old | bit);
    }
    if (batched != listener instanceof BatchListener) {
      batched = listener instanceof BatchListener;
    }
    if (thread == null) {
      start();
    }
    Listeners queue = listener instanceof AckListener.Brief ? brief : listeners;
    if (!queue.add(lsn, epoch, level, listener)) {
      throw new WalClosedException("the log is closed, so it can't acknowledge lsn=" + lsn);
    }
  }

  /** Whether the latest listener was added for a whole batch. */
  boolean isBatched() {
    return batched;
  }

  void added(long lsn, Level level) {
    if (lsn <= progress.lsnAt(level) || !progress.isWorking()) {
      parking.signal(); // otherwise the thread that moves the watermark signals
    }
  }

  private synchronized void start() {
    if (thread == null && !closed) {
      thread = LogThreads.start("ackmark-completions", this::work);
    }
  }

  /** The lowest LSN with a listener above the watermark; {@link Long#MAX_VALUE} for none. */
  long lowestAwaited(Level level) {
    return Math.min(listeners.lowestAwaited(level), brief.lowestAwaited(level));
  }

  /** The number of durable records whose listeners are yet to be called. */
  int countSynced() {
    return listeners.countSynced() + brief.countSynced();
  }

  boolean awaits(Level level) {
    return listeners.awaits(level) || brief.awaits(level);
  }

  /** Whether a listener is due that only the completion thread may call. */
  boolean hasDueListener() {
    return listeners.isReached();
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Throws if called from a brief listener, whose thread may hold a lock that the call needs. */
  void requireMayWait(String call) {
    if (briefCaller == Thread.currentThread()) {
      throw new IllegalStateException(
          "call=" + call + ": blocking calls are not allowed in an AckListener.Brief");
    }
  }

  /** Whether every listener of this log so far has waited for this level. */
  boolean awaitsOnly(Level level) {
    return (levels.get() & ~bit(level)) == 0;
  }

  @SuppressWarnings("EnumOrdinal") // never stored
  private static int bit(Level level) {
    return 1 << level.ordinal();
  }

  /**
   * Must be called when a watermark has moved or the log has failed. Calls brief listeners, unless
   * the log has failed: the thread that reports the failure may hold the log's locks.
   */
  void signal() {
    while (progress.isWorking() && brief.isReached()) {
      if (!callBrief(null)) {
        break; // the thread that calls them checks again
      }
    }
    if (isReady()) {
      parking.signal();
    }
  }

  /** Returns false when a thread is calling them already. */
  private boolean callBrief(IOException ended) {
    if (!BRIEF_CALLER.compareAndSet(this, (Thread) null, Thread.currentThread())) {
      return false;
    }
    try {
      brief.notifyListeners(ended);
    } finally {
      briefCaller = null;
    }
    return true;
  }

  /** Whether the completion thread has work. */
  boolean isReady() {
    return closed || !cutListeners.isEmpty() || listeners.isReached() || brief.isReached();
  }

  /** Outlives every error, because only this thread can notify the listeners of it. */
  private void work() {
    while (true) {
      try {
        if (closed) {
          notifyLast();
          return;
        }
        parking.await(ready, listeners.awaits(Level.WRITTEN) ? SPIN_NS : 0);
        notifyListeners(progress.ended());
        Thread.interrupted(); // a listener's interrupt is not for later ones
        whenDone.run();
      } catch (Throwable e) {
        progress.fail(e);
      }
    }
  }

  private void notifyLast() {
    listeners.close();
    brief.close();
    IOException ended = progress.ended();
    notifyListeners(
        ended != null
            ? ended
            : new WalClosedException(
                "the log was closed before the record reached the requested durability level"));
  }

  private void notifyListeners(IOException ended) {
    if (brief.isReached() || ended != null) {
      while (!callBrief(ended)) {
        Parking.rest(); // brief listeners return soon
      }
    }
    listeners.notifyListeners(ended);
    for (Runnable cutListener = cutListeners.poll();
        cutListener != null;
        cutListener = cutListeners.poll()) {
      cutListener.run();
    }
  }

  /** Fails the epoch's listeners above {@code lsn}, and accepts no more of them. */
  void cutAfter(Epoch epoch, long lsn) {
    epoch.cutAfter(lsn); // first, so that a listener added too late to be failed here is refused
    IOException cut = new IOException("the log was truncated after lsn=" + lsn);
    for (Listeners queue : new Listeners[] {listeners, brief}) {
      queue.removeAbove(
          lsn, (listener, at) -> cutListeners.add(() -> ListenerQueue.tell(listener, at, cut)));
    }
    parking.signal();
  }

  /** Makes the thread call every pending listener, even below its level, and then end. */
  void close() {
    synchronized (this) {
      closed = true;
      if (thread == null) { // it will not start, so a listener accepted now would never be called
        listeners.close();
        brief.close();
      }
    }
    parking.signal();
  }

  /** After {@link #close}, blocks until the last listener has returned, unless a listener calls. */
  void awaitEnd() {
    if (closed && thread != null && !isCurrent()) {
      Joining.uninterruptibly(thread);
    }
  }
}
