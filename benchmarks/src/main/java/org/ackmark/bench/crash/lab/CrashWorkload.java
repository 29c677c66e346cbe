package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.results.model.Reason;
import org.ackmark.wal.Level;

/**
 * A randomised multi-threaded write workload for crash tests. Writers handle acknowledgements in
 * one of three ways: they block, use a callback, or do not wait at all. Some writers request a
 * non-default durability level. Occasionally all writers pause, a snapshot is taken, or the log's
 * tail is truncated while commits are in flight. A seed determines all choices. Single use.
 */
public final class CrashWorkload {
  // in records; with few waits, many unsynced records accumulate
  private static final int[] OTHER_LEVEL_IN = {12, 1_000};
  private static final int NO_WAIT_IN = 16;
  private static final int PAUSE_IN = 150;
  private static final int CUT_IN = 50;
  private static final int JUST_WRITTEN = 4; // records; the kept records are then not yet synced
  private static final int MAX_CUT_OFF = 60; // records; about a segment
  private static final long POLL_INTERVAL_MS = 2;
  private static final String WAIT = "writers are blocked";
  private static final long MAX_BEHIND_NS =
      1_000_000; // the pace does not catch up on a longer delay

  /** Provides the script, and receives the acknowledgements. Thread-safe. */
  public interface Ledger {
    /** Returns the script for the next record. It changes only by {@link #cut}. */
    RecordScript script();

    /** Called before a record is written. */
    default void writing(long lsn) {}

    /**
     * Called when the log has reported that a record and all before it have reached a level.
     *
     * @param level null for the log's default level
     */
    void acknowledged(RecordScript script, long lsn, Level level);

    /** Called before the log is truncated: records after {@code lsn} may be missing from now on. */
    default void cutting(long lsn) {}

    /** Called after the log was truncated: other records will follow {@code lsn}. */
    default void cut(long lsn) {}

    /** Returns whether the device has a fault, so that a snapshot may fail. */
    default boolean expectsFailure() {
      return false;
    }

    /**
     * Returns the total time for which checks have blocked the log. It does not count towards a
     * timeout.
     */
    default long judgedNs() {
      return 0;
    }
  }

  /**
   * The behaviour of the callers.
   *
   * @param callbackShare share of the records that use a callback; the callers of the others block
   * @param outstanding largest number of records that wait for a callback
   * @param snapshotEvery number of records between snapshots; 0 for none
   * @param paceNs shortest average time between two writes; 0 for none
   * @param pause length of the occasional pauses of all writers
   * @param demanding whether they also request other levels than the log's default, truncate its
   *     end if that is possible, and read it meanwhile. Even a log that never syncs does so on
   *     request
   */
  public record Habits(
      int threads,
      double callbackShare,
      int outstanding,
      long snapshotEvery,
      long paceNs,
      Duration pause,
      boolean demanding) {
    private static final int[] THREADS = {1, 1, 2, 3, 5, 8};
    private static final double[] CALLBACK_SHARES = {0, 0.5, 1, 1};

    public static Habits any(
        SplittableRandom random,
        int outstanding,
        long snapshotEvery,
        long paceNs,
        Duration pause,
        boolean demanding) {
      return new Habits(
          THREADS[random.nextInt(THREADS.length)],
          CALLBACK_SHARES[random.nextInt(CALLBACK_SHARES.length)],
          outstanding,
          snapshotEvery,
          paceNs,
          pause,
          demanding);
    }
  }

  private final ScriptedLog log;
  private final Ledger ledger;
  private final Habits habits;
  private final SplittableRandom seeds; // used before the threads start
  private final int otherLevelIn;
  private final AtomicLong left = new AtomicLong();
  private volatile Semaphore permits; // replaced on truncation: removed records get no callback
  private volatile Throwable failure; // the first
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong notified = new AtomicLong();
  private long dueNs; // guarded by this; so is writing

  public CrashWorkload(ScriptedLog log, Ledger ledger, Habits habits, SplittableRandom random) {
    this.log = log;
    this.ledger = ledger;
    this.habits = habits;
    this.seeds = random;
    this.otherLevelIn = OTHER_LEVEL_IN[random.nextInt(OTHER_LEVEL_IN.length)];
    this.permits = new Semaphore(habits.outstanding());
  }

  /** Thrown if a log neither acknowledges nor fails, so that its callers would wait for ever. */
  public static final class StuckException extends IOException {
    private static final long serialVersionUID = 1L;

    StuckException(String who) {
      super(
          who
              + " for ever: the log made no progress for "
              + StallTimer.MAX_NS / 1_000_000_000
              + " s");
    }
  }

  /**
   * Closes a log on a separate thread, which is abandoned if the log never closes.
   *
   * @throws StuckException if the log does not close
   */
  public static void close(ScriptedLog log, Ledger ledger)
      throws IOException, InterruptedException {
    FutureTask<Void> closing = Tasks.future(log::close);
    Thread thread = Thread.ofPlatform().daemon().name("closing").start(closing);
    join(thread, ledger, () -> 0, "close() is blocked");
    Tasks.result(closing);
  }

  private static void join(Thread thread, Ledger ledger, LongSupplier progress, String who)
      throws IOException, InterruptedException {
    StallTimer timer = stallTimer(ledger);
    while (!thread.join(Duration.ofNanos(StallTimer.POLL_INTERVAL_NS))) {
      if (timer.isOver(progress.getAsLong())) {
        throw new StuckException(who);
      }
    }
  }

  private record Written(RecordScript script, long lsn) {}

  /**
   * Writes this many records. Blocks until all callbacks have been called.
   *
   * @throws IOException if the log has failed
   */
  public void write(long records) throws IOException, InterruptedException {
    left.set(records);
    dueNs = System.nanoTime();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < habits.threads(); i++) {
      SplittableRandom random = seeds.split();
      threads.add(start("caller-" + i, () -> work(random)));
    }
    if (habits.demanding()) {
      ConcurrentReader follower = new ConcurrentReader(log, ledger, seeds.split());
      threads.add(
          start("follower", () -> follower.follow(() -> failure == null && left.get() > 0)));
    }
    try {
      for (Thread thread : threads) {
        join(thread, ledger, this::progress, WAIT);
      }
      acquire(habits.outstanding());
    } catch (StuckException | InterruptedException e) {
      left.set(0);
      threads.forEach(Thread::interrupt);
      throw e;
    }
    if (failure instanceof StuckException stuck) {
      throw stuck;
    }
    if (failure != null) {
      throw new IOException(Reason.of(failure), failure);
    }
  }

  private static StallTimer stallTimer(Ledger ledger) {
    return new StallTimer(() -> System.nanoTime() - ledger.judgedNs());
  }

  private long progress() {
    return written.get() + notified.get();
  }

  private Thread start(String name, Task work) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          try {
            work.run();
          } catch (IOException | InterruptedException | RuntimeException | Error e) {
            failure = failure == null ? e : failure;
          }
        });
  }

  private void work(SplittableRandom random) throws IOException, InterruptedException {
    while (failure == null && left.getAndDecrement() > 0) {
      writeOne(random);
    }
  }

  private void writeOne(SplittableRandom random) throws IOException, InterruptedException {
    if (random.nextInt(PAUSE_IN) == 0) {
      pause();
    }
    if (habits.demanding() && random.nextInt(CUT_IN) == 0) {
      if (random.nextBoolean()) {
        cut(random.nextInt(random.nextBoolean() ? JUST_WRITTEN : MAX_CUT_OFF));
      } else {
        cutWhenIdle(1 + random.nextInt(MAX_CUT_OFF));
      }
    }
    if (random.nextInt(NO_WAIT_IN) == 0) {
      write(null);
    } else if (habits.demanding() && random.nextInt(otherLevelIn) == 0) {
      await(write(null), random.nextBoolean() ? Level.WRITTEN : Level.SYNCED);
    } else if (random.nextDouble() < habits.callbackShare()) {
      write(acquire(1));
    } else {
      await(write(null), null);
    }
    long count = written.incrementAndGet();
    if (habits.snapshotEvery() > 0 && count % habits.snapshotEvery() == 0) {
      snapshot(); // meanwhile the other threads write
    }
  }

  private void snapshot() throws IOException, InterruptedException {
    try {
      log.snapshot();
    } catch (IOException e) {
      log.requireWorking();
      if (!ledger.expectsFailure()) {
        throw e;
      }
    }
  }

  /** Writes a record while no other thread writes. The callback releases {@code taken}. */
  private synchronized Written write(Semaphore taken) throws IOException {
    keepPace();
    RecordScript script = ledger.script();
    ledger.writing(log.lastLsn() + 1);
    log.write(
        script,
        taken == null
            ? null
            : lsn -> {
              ledger.acknowledged(script, lsn, null);
              notified.incrementAndGet();
              taken.release();
            });
    return new Written(script, log.lastLsn());
  }

  private void keepPace() {
    dueNs = Math.max(dueNs + habits.paceNs(), System.nanoTime() - MAX_BEHIND_NS);
    LockSupport.parkNanos(dueNs - System.nanoTime()); // returns at once if the time has passed
  }

  private void await(Written record, Level level) throws IOException, InterruptedException {
    try {
      log.await(record.lsn, level);
    } catch (IOException | IllegalArgumentException e) {
      if (isPresent(record)) {
        throw e;
      }
      return; // the record was truncated
    }
    ledger.acknowledged(record.script, record.lsn, level);
  }

  /** Returns whether a record was not truncated. Waits for a truncation in progress. */
  private synchronized boolean isPresent(Written record) {
    return ledger.script().generation(record.lsn) == record.script.generation(record.lsn);
  }

  /**
   * Waits for permits, and returns the semaphore that gave them, which a truncation may have
   * replaced since.
   */
  private Semaphore acquire(int count) throws IOException, InterruptedException {
    StallTimer timer = stallTimer(ledger);
    Semaphore present = permits;
    while (failure == null && !present.tryAcquire(count, POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      log.requireWorking();
      if (timer.isOver(progress())) {
        throw new StuckException(WAIT);
      }
      present = permits;
    }
    return present;
  }

  private synchronized void pause() throws InterruptedException {
    Thread.sleep(habits.pause());
  }

  /**
   * Truncates the log like a replica whose leader has crashed: all its records are durable, and the
   * log is idle.
   */
  private synchronized void cutWhenIdle(int records) throws IOException, InterruptedException {
    if (log.lastLsn() > 0) {
      log.await(log.lastLsn(), Level.SYNCED);
      pause();
    }
    cut(records);
  }

  private synchronized void cut(int records) throws IOException {
    long lsn = Math.max(0, log.lastLsn() - records);
    ledger.cutting(lsn);
    if (log.cutAfter(lsn)) {
      ledger.cut(lsn);
      permits = new Semaphore(habits.outstanding());
    } else {
      ledger.cutting(Long.MAX_VALUE);
    }
  }
}
