package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.process.Tasks;
import org.ackmark.wal.thread.Joining;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Commits the journal of the tested file system at random times, as the syncs of other programs do.
 * These commits expose some bugs and hide others, so only some runs have them. Not thread-safe.
 */
final class BackgroundSyncer implements AutoCloseable {
  /** What a neighbour does during a run. */
  enum Habit {
    ABSENT,
    /** It syncs its file at random times, and once more just before the power is cut. */
    SYNCS,
    /** It also syncs the file system at the end, as the kernel would do after half a minute. */
    WRITES_BACK;

    /** Returns the habit in a run, counted from 0. Every second run has no neighbour. */
    static Habit inRun(int run) {
      return run % 2 == 0 ? ABSENT : run % 4 == 1 ? SYNCS : WRITES_BACK;
    }
  }

  private static final long FIRST_PAUSE_NS = 1_000_000;

  /** The pauses grow with the run, so that a short command is hit and a long run is not flooded. */
  private static final int PAUSES_IN_A_RUN = 4;

  private final Habit habit;

  private final CountDownLatch ending = new CountDownLatch(1);
  private final FutureTask<Void> syncing;
  private final Thread thread;

  /** Starts a neighbour beside the test directory. */
  BackgroundSyncer(Habit habit, Path directory, FileSystemType type) {
    this.habit = habit;

    syncing = Tasks.future(habit == Habit.ABSENT ? () -> {} : () -> work(directory, type));
    thread = Thread.ofPlatform().daemon().name("ackmark-neighbour").start(syncing);
  }

  private void work(Path directory, FileSystemType type) throws IOException, InterruptedException {
    try (SyncProcess syncs = new SyncProcess(directory, type)) {
      long startNs = System.nanoTime();
      boolean last = false;
      while (!last) {
        long maxNs = FIRST_PAUSE_NS + (System.nanoTime() - startNs) / PAUSES_IN_A_RUN;
        last = ending.await(ThreadLocalRandom.current().nextLong(maxNs), TimeUnit.NANOSECONDS);
        syncs.commitJournal();
      }
      if (habit == Habit.WRITES_BACK) {
        syncs.writeBackAll();
      }
    }
  }

  /** Blocks until its last sync is complete. A failure is left to {@link #close}. */
  void finish() {
    ending.countDown();
    Joining.uninterruptibly(thread);
  }

  /** Ends it, so that the file system can be unmounted. */
  @Override
  public void close() throws IOException {
    ending.countDown();
    Uninterrupted.run(() -> Tasks.result(syncing));
  }
}
