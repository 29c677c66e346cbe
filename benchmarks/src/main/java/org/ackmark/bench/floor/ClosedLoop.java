package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Wal;

/**
 * A closed loop of writers: each commits its next record when the last one is acknowledged. A
 * commit is timed from before its append. If the writers are threads, only the first is timed,
 * because they are all alike.
 */
final class ClosedLoop {
  private static final long POLL_INTERVAL_NS = 100_000_000;

  private final Wal log;
  private final ThreadKind kind;
  private final int writers;
  private final byte[] record;

  ClosedLoop(Wal log, PairedLoad load, int writers) {
    this.log = log;
    this.kind = load.kind();
    this.writers = writers;
    this.record = new byte[load.recordBytes()];
    new SplittableRandom(writers).nextBytes(record); // random: must not be compressible
  }

  /** Commits from the first to the last of a slice, and the median time of one. */
  record Work(long commits, long elapsedNs, long p50Ns) {}

  /** Runs for about {@code durationNs}. All submitted records are acknowledged when it returns. */
  Work slice(long durationNs) throws IOException, InterruptedException {
    long start = System.nanoTime();
    LatencyHistogram times = new LatencyHistogram();
    long commits =
        switch (kind) {
          case PLATFORM, VIRTUAL -> threads(durationNs, times);
          case CALLBACKS -> callbacks(durationNs, times);
          case EVENT_LOOP -> eventLoop(durationNs, times);
        };
    return new Work(commits, System.nanoTime() - start, times.nsOfShare(0.5));
  }

  private long threads(long durationNs, LatencyHistogram times)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + durationNs;
    LongAdder commits = new LongAdder();
    AtomicReference<Exception> failure = new AtomicReference<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < writers; i++) {
      LatencyHistogram own = i == 0 ? times : null;
      Runnable writer = () -> write(deadline, commits, failure, own);
      threads.add(
          kind == ThreadKind.VIRTUAL
              ? Thread.ofVirtual().start(writer)
              : Thread.ofPlatform().start(writer));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    requireNone(failure.get());
    return commits.sum();
  }

  /**
   * Commits repeatedly until the deadline, at least once. {@code times} is null if the commits are
   * not timed.
   */
  private void write(
      long deadline,
      LongAdder commits,
      AtomicReference<Exception> failure,
      LatencyHistogram times) {
    ByteBuffer own = ByteBuffer.wrap(record);
    long count = 0;
    try {
      do {
        long startNs = System.nanoTime();
        log.commit(log.append(own));
        if (times != null) {
          times.record(System.nanoTime() - startNs);
        }
        count++;
      } while (System.nanoTime() - deadline < 0 && failure.get() == null);
    } catch (IOException | InterruptedException e) {
      failure.compareAndSet(null, e);
    }
    commits.add(count);
  }

  private long callbacks(long durationNs, LatencyHistogram times) throws IOException {
    Outstanding loop = new Outstanding(System.nanoTime() + durationNs, times);
    loop.begin();
    while (loop.outstanding > 0) {
      LockSupport.parkNanos(POLL_INTERVAL_NS); // the last commit unparks it
    }
    requireNone(loop.failure);
    return loop.commits;
  }

  /** Takes the acknowledgements from a queue on this thread, and submits a record for each. */
  private long eventLoop(long durationNs, LatencyHistogram times)
      throws IOException, InterruptedException {
    record Ended(long startNs, IOException failure) {}
    long deadline = System.nanoTime() + durationNs;
    BlockingQueue<Ended> ended = new ArrayBlockingQueue<>(writers);
    ByteBuffer own = ByteBuffer.wrap(record);
    long commits = 0;
    long nowNs = System.nanoTime();
    int inFlight = 0;
    do {
      for (; inFlight < writers && (commits == 0 || nowNs - deadline < 0); inFlight++) {
        long startNs = nowNs;
        AckListener.Brief listener = (_, failure) -> ended.add(new Ended(startNs, failure));
        log.commit(log.append(own), listener);
      }
      Ended next = ended.take();
      requireNone(next.failure);
      nowNs = System.nanoTime();
      times.record(nowNs - next.startNs);
      commits++;
    } while (--inFlight > 0 || nowNs - deadline < 0);
    return commits;
  }

  private static void requireNone(Exception failure) throws IOException {
    if (failure != null) {
      throw new IOException("a writer failed: " + failure.getMessage(), failure);
    }
  }

  /** Keeps a fixed number of commits in flight; the log's completion thread submits the next. */
  private final class Outstanding implements AckListener {
    private final long deadline;
    private final LatencyHistogram times;
    private final Thread starter = Thread.currentThread();
    private final long[] startedNs =
        new long[writers]; // by LSN; has a slot for each pending commit
    private final ByteBuffer own = ByteBuffer.wrap(record);
    private long commits; // read once nothing is outstanding
    private volatile int outstanding;
    private volatile Exception failure;

    Outstanding(long deadline, LatencyHistogram times) {
      this.deadline = deadline;
      this.times = times;
    }

    void begin() throws IOException {
      outstanding = writers;
      ByteBuffer first = ByteBuffer.wrap(record);
      for (int i = 0; i < writers; i++) {
        submit(first, System.nanoTime());
      }
    }

    private void submit(ByteBuffer next, long nowNs) throws IOException {
      long lsn = log.append(next);
      startedNs[slot(lsn)] = nowNs;
      log.commit(lsn, this);
    }

    private int slot(long lsn) {
      return (int) (lsn % writers);
    }

    @Override
    public void completed(long lsn, IOException cause) {
      long nowNs = System.nanoTime(); // one clock reading ends a commit and starts the next
      if (cause == null) {
        commits++;
        times.record(nowNs - startedNs[slot(lsn)]);
      } else {
        failure = cause;
      }
      try {
        if (cause == null && nowNs - deadline < 0) {
          submit(own, nowNs);
          return;
        }
      } catch (IOException e) {
        failure = e;
      }
      end();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the completion thread writes it
    private void end() {
      outstanding--;
      if (outstanding == 0) {
        LockSupport.unpark(starter);
      }
    }
  }
}
