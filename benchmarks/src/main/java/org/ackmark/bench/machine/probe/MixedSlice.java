package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.TimerSlack;
import org.ackmark.wal.thread.Joining;

/**
 * Runs the concurrent write streams of a simulated database workload ({@link MixedProbe}) for one
 * measurement period. Not thread-safe; single use.
 *
 * <p>Each batch of writes has a scheduled time. In paced mode, a thread waits until that time
 * before it writes the batch. In unpaced mode, each thread writes one second of its schedule as
 * fast as possible, and then waits for the other threads. This wait preserves the ratio between the
 * streams' write rates.
 */
final class MixedSlice {
  private static final double SECOND_NS = 1e9;
  private static final long MAX_PARK_NS = 10_000_000; // the end may move

  private final List<List<StepSchedule>> lanes = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final long durationNs;
  private final boolean paced;
  private final MixedProbe.Observer observer;
  private final List<StreamWriter> observed;
  private final Phaser seconds;
  private final LongAdder writtenBytes = new LongAdder();
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private long startNs;
  private long elapsedNs;

  /**
   * Creates a slice.
   *
   * @param writers those of one inner list share a thread
   * @param maxBytes an unpaced slice ends with the second of the workload that exceeds them
   */
  MixedSlice(
      List<List<StreamWriter>> writers,
      List<StreamWriter> observed,
      boolean paced,
      long durationNs,
      long maxBytes,
      MixedProbe.Observer observer) {
    this.observer = observer;
    this.observed = observed;
    this.durationNs = durationNs;
    this.paced = paced;
    double count = writers.stream().mapToInt(List::size).sum();
    int index = 0;
    for (List<StreamWriter> lane : writers) {
      List<StepSchedule> schedules = new ArrayList<>();
      for (StreamWriter writer : lane) {
        // Streams of one rate would collide at each step if all began at the same time.
        schedules.add(new StepSchedule(writer, paced, paced ? index++ / count : 0, durationNs));
      }
      lanes.add(schedules);
    }
    this.seconds =
        new Phaser(lanes.size()) {
          @Override
          protected boolean onAdvance(int phase, int parties) {
            return writtenBytes.sum() >= maxBytes;
          }
        };
  }

  /** Blocks until all threads have ended. What they wrote is durable then. */
  void run() throws IOException, UnavailableException {
    for (List<StepSchedule> lane : lanes) {
      threads.add(
          Thread.ofPlatform().name("probe-writer-" + threads.size()).unstarted(() -> write(lane)));
    }
    startNs = System.nanoTime();
    threads.forEach(Thread::start);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      fail(new InterruptedIOException("the probe was interrupted"));
      Joining.uninterruptibly(threads); // they use the files until they end
    }
    elapsedNs = nowNs();
    switch (failure.get()) {
      case null -> {}
      case IOException e -> throw e;
      case UnavailableException e -> throw e;
      case Exception e ->
          throw new IllegalStateException("a writer thread of the disk probe failed", e);
    }
  }

  /** Returns the seconds of the workload that its slowest stream did in one second. */
  double speed() {
    return lanes.stream()
            .flatMap(List::stream)
            .mapToDouble(StepSchedule::doneNs)
            .min()
            .orElseThrow()
        / elapsedNs;
  }

  /** Returns the steps per second that these writers made in a paced slice. */
  double stepsPerSecond(List<StreamWriter> writers) {
    return lanes.stream()
        .flatMap(List::stream)
        .filter(schedule -> writers.contains(schedule.writer))
        .mapToDouble(StepSchedule::stepsPerSecond)
        .sum();
  }

  private void write(List<StepSchedule> lane) {
    try {
      TimerSlack.shorten();
      for (StepSchedule next = earliest(lane); isTaken(next); next = earliest(lane)) {
        step(next);
      }
      seconds.forceTermination();
      for (StepSchedule schedule : lane) {
        schedule.endedAt(nowNs());
        if (paced && schedule.writer.stream().synced()) {
          schedule.recordOverdue(endNs());
        }
        schedule.writer.settle();
      }
    } catch (IOException | UnavailableException | RuntimeException e) {
      fail(e);
    } finally {
      seconds.forceTermination();
    }
  }

  private void step(StepSchedule schedule) throws IOException, UnavailableException {
    StreamWriter writer = schedule.writer;
    long lateNs = Math.max(0, nowNs() - (long) schedule.dueNs());
    writtenBytes.add(writer.step());
    if (paced && writer.stream().synced()) {
      // The many writes before the sync of a timer are made at once only here.
      boolean timer = writer.stream().writes() > WriteStream.MAX_WRITES_PER_COMMIT;
      long responseNs =
          Math.max(lateNs + writer.lastCommitNs(), timer ? 0 : nowNs() - (long) schedule.dueNs());
      long endNs = System.nanoTime();
      writer.responses().record(responseNs);
      if (observed.contains(writer)) {
        observer.committed(endNs - responseNs, endNs);
      }
    }
    schedule.advance();
  }

  private void fail(Exception cause) {
    failure.compareAndSet(null, cause);
    threads.forEach(LockSupport::unpark);
  }

  private static StepSchedule earliest(List<StepSchedule> lane) {
    return lane.size() == 1
        ? lane.getFirst()
        : lane.stream().min(Comparator.comparingDouble(StepSchedule::dueNs)).orElseThrow();
  }

  /** Waits for the turn of a step. Each writer makes at least one, however slow the disk is. */
  private boolean isTaken(StepSchedule next) {
    if (paced) {
      awaitTime(next.dueNs());
    }
    boolean goesOn = (paced || awaitOthers(next.dueNs())) && nowNs() < endNs();
    return failure.get() == null && (goesOn || !next.hasBegun());
  }

  private void awaitTime(double dueNs) {
    while (nowNs() < Math.min((long) dueNs, endNs()) && failure.get() == null) {
      LockSupport.parkNanos(Math.min((long) dueNs - nowNs(), MAX_PARK_NS));
    }
  }

  private long endNs() {
    return Math.max(startNs + durationNs, observer.endNs()) - startNs;
  }

  /** Returns false if the slice has ended. */
  private boolean awaitOthers(double dueNs) {
    int second = seconds.getPhase();
    while (second >= 0 && dueNs >= (second + 1) * SECOND_NS) {
      seconds.arriveAndAwaitAdvance(); // does not tell the last to arrive that it has ended
      second = seconds.getPhase();
    }
    return second >= 0;
  }

  private long nowNs() {
    return System.nanoTime() - startNs;
  }
}
