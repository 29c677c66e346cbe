package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.sim.Strictness;

/**
 * Crash-tests logs on simulated disks, using two threads per CPU.
 *
 * @param seed determines the random choices. Runs with the same seed start alike, but may diverge
 *     because thread scheduling varies
 * @param budget limits the number of crashes and the test duration for each log
 * @param failed the directory in which the files of failed tests are saved; need not exist
 */
public record SimulatedLab(long seed, StateBudget budget, Path failed) implements Lab<TestedLog> {
  /** The name of the disk model in results. The model allows any order of writes. */
  public static final String FILE_SYSTEM = "posix-worst";

  private static final int THREADS = Parallelism.simulated();

  /** The CPUs that the threads keep busy: a test waits for syncs about half of its time. */
  private static final int PROCESSORS = Math.ceilDiv(THREADS, 2);

  /** They run in pairs, so that even the shortest test has both ways of acknowledging. */
  private static final List<ThreadKind> LOADS =
      List.of(ThreadKind.CALLBACKS, ThreadKind.VIRTUAL, ThreadKind.EVENT_LOOP, ThreadKind.PLATFORM);

  private static final int LOADED_IN = 5; // one in this many pairs of runs
  private static final long CONTROL_STATES = 100;

  private static final long SEGMENT_BYTES = 8 << 10; // about thirty records, so that it rolls often
  private static final long DIRECT_SEGMENT_BYTES = 16 << 10; // three groups, each padded to a block
  private static final int BUFFER_BYTES = 1 << 14;
  private static final int GROUP_BYTES = 1 << 12;
  private static final long LAG_BYTES = 1 << 13;
  private static final long NEVER_NS = 3_600_000_000_000L; // much longer than a test

  /** Larger than the buffer of a {@link #small} log, and than two segments. */
  static final int LARGE_BYTES = 40 << 10;

  /**
   * Returns the variant with small files and limits, so that it can be crashed a thousand times a
   * second and still uses all its features. Time alone triggers only idle marks.
   */
  static TestedLog small(TestedLog subject) {
    WalOptions options = SmallLog.of(subject).options();
    boolean direct = options.variant().fileMethod().direct();
    return TestedLog.of(
        options
            .withSegmentBytes(direct ? DIRECT_SEGMENT_BYTES : SEGMENT_BYTES)
            .withBufferBytes(BUFFER_BYTES)
            .withGroup(GROUP_BYTES, 0, 0)
            .withGroupsInFlight(Math.min(2, options.groupsInFlight()))
            .withInterval(options.intervalNs(), NEVER_NS, LAG_BYTES));
  }

  @Override
  public void run(List<TestedLog> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    if (notes.isFirstRound() && subjects.stream().anyMatch(TestedLog::isOurs)) {
      notes.progress("control experiment on disks that ignore syncs");
      notes.add(control());
    }
    for (TestedLog subject : subjects) {
      if (budget.isTimeUp()) {
        break;
      }
      notes.progress(subject.label() + " on simulated disks");
      crash(subject, notes);
    }
  }

  /** Returns a lab that tests how logs react to disk faults, with the same seed. */
  public Lab<TestedLog> ofFaults() {
    return new FaultLab(seed);
  }

  private void crash(TestedLog subject, CrashNotes notes) throws IOException, InterruptedException {
    if (!subject.isOurs()) {
      notes.add(
          CrashRow.skipped(
              subject.log(),
              CrashClass.SIMULATED,
              FILE_SYSTEM,
              "third-party logs cannot use a simulated disk"));
      return;
    }
    Failures failures = new Failures(failed);
    CrashTally tally = notes.tally(subject.log(), CrashClass.SIMULATED, FILE_SYSTEM);
    try {
      crash(
          small(subject),
          failures,
          budget,
          false,
          tally,
          () ->
              notes.progress(
                  "%s on simulated disks: %s states".formatted(subject.label(), tally.distinct())));
    } finally { // an interrupted run keeps its findings
      failures.kept().forEach(notes::add);
      if (tally.tried() > 0) {
        notes.add(
            CrashRow.of(subject.log(), CrashClass.SIMULATED, FILE_SYSTEM, tally.outcome(false)));
      }
    }
  }

  /** Runs the control: on a disk that ignores syncs, even a correct log must lose records. */
  private CrashControl control() throws IOException, InterruptedException {
    TestedLog group = small(TestedLog.of(WalOptions.of(Variant.GROUP)));
    CrashOutcome outcome =
        crash(group, Failures.forgotten(), StateBudget.ofStates(CONTROL_STATES), true)
            .outcome(false);
    long seen = outcome.statesLosing() + outcome.damaged();
    return new CrashControl(
        "lying sync",
        CrashClass.SIMULATED,
        FILE_SYSTEM,
        "group loses records or fails to recover",
        seen == 0
            ? "nothing was lost"
            : "data loss or failed recovery in %s of %s crash states"
                .formatted(seen, outcome.statesTried()),
        seen > 0);
  }

  /**
   * Tests a log repeatedly until the budget is spent, but at least once.
   *
   * @param subject log from {@link #small}
   * @param lying whether the disks report syncs without doing them
   */
  CrashTally crash(TestedLog subject, Failures failures, StateBudget enough, boolean lying)
      throws IOException, InterruptedException {
    return crash(subject, failures, enough, lying, new CrashTally(), () -> {});
  }

  private CrashTally crash(
      TestedLog subject,
      Failures failures,
      StateBudget enough,
      boolean lying,
      CrashTally tally,
      Runnable afterEach)
      throws IOException, InterruptedException {
    StateChecker checker = new StateChecker(subject, tally, failures);
    FailureSites places = new FailureSites();
    Function<SplittableRandom, RecordSizes> scales = each -> RecordSizes.any(subject, each);
    SplittableRandom random = new SplittableRandom(seed);
    ComputingTime time = new ComputingTime();
    AtomicInteger runs = new AtomicInteger();
    Tasks.forEach(
        THREADS,
        Stream.generate(random::split).limit(THREADS).toList(),
        seeds -> {
          do {
            tally.addRun();
            int run = runs.getAndIncrement();
            long own = seeds.nextLong();
            if (!lying && run / 2 % LOADED_IN == 0) {
              ThreadKind threads = LOADS.get(run % LOADS.size());
              SimDisk disk =
                  new SimDisk("seed=" + own, Strictness.POSIX_WORST, SimDisk.SECTOR_BYTES);
              tally.cover(new OverlappingRun(subject, disk, own).run(threads, checker));
            } else {
              new LogLifetime(subject, scales, places, checker, own, lying).run();
            }
            afterEach.run();
          } while (!enough.spentAfter(tally, time.tookNs(enough.clock() != StateBudget.Clock.CPU))
              && !Thread.currentThread().isInterrupted());
        });
    return tally;
  }

  /**
   * Measures the CPU time of this process, divided by the number of CPUs. On a busy machine a log
   * is thus tested about as much as on an idle one. Immutable.
   */
  private static final class ComputingTime {
    private static final int MAX_TIMES = 4; // the wall-clock time may be longer by this factor

    private final long startNs = System.nanoTime();
    private final Duration start = computed();

    private static Duration computed() {
      return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the time so far; the wall-clock time if {@code byClock} is set. */
    long tookNs(boolean byClock) {
      long clockNs = System.nanoTime() - startNs;
      if (byClock) {
        return clockNs;
      }
      long computedNs = computed().minus(start).toNanos() / PROCESSORS;
      return Math.clamp(computedNs, clockNs / MAX_TIMES, clockNs);
    }
  }
}
