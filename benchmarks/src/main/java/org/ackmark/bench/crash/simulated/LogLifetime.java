package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.sim.Strictness;
import org.ackmark.wal.store.StoreOptions;

/**
 * One randomised crash test of a log, starting from an empty simulated disk. The test consists of
 * cycles, called incarnations. In each cycle the log is opened, written to, and then closed, killed
 * or stopped by a disk fault. Crashes are also simulated at random points within each cycle. Not
 * thread-safe.
 */
final class LogLifetime {
  private static final int DAMAGED_BITS = 3; // for each closed log
  private static final int LOG_ALONE_IN = 3; // one in this many incarnations
  private static final int COPIED_IN = 6; // one in this many closed logs

  /** Delays of syncs. Other threads write meanwhile, and the sync does not cover their records. */
  private static final int[] SYNC_MS = {0, 0, 1, 2, 6};

  /** Long enough for the log to write an idle mark. */
  private static final Duration PAUSE = Duration.ofNanos(2 * SmallLog.IDLE_MARK_NS + 1_500_000);

  private static final int COMMON_CRASHED_IN = 8; // one in this many writes and syncs of records
  private static final int RARE_CRASHED_IN = 2; // one in this many other operations

  private final TestedLog subject;
  private final FailureSites places;
  private final StateChecker checker;
  private final SplittableRandom random; // guarded by itself
  private final SplittableRandom copying;
  private final RecordSizes scale;
  private final ExpectedRecords expected;
  private SimDisk disk;

  /**
   * Prepares a test.
   *
   * @param small log from {@link SimulatedLab#small}
   * @param scales returns the sizes and counts for the test
   * @param places where the tests of this log let the device fail
   * @param lying whether the disk reports syncs without doing them
   */
  LogLifetime(
      TestedLog small,
      Function<SplittableRandom, RecordSizes> scales,
      FailureSites places,
      StateChecker checker,
      long seed,
      boolean lying) {
    this.places = places;
    this.checker = checker;
    this.random = new SplittableRandom(seed);
    this.copying = new SplittableRandom(~seed);
    int sectorBytes = random.nextBoolean() ? SimDisk.SECTOR_BYTES : 4096;
    this.disk = new SimDisk("seed=" + seed, Strictness.POSIX_WORST, sectorBytes);
    disk.faults().syncsLie(lying);
    this.scale = scales.apply(random);
    this.subject = scale.log(small);
    this.expected =
        new ExpectedRecords(checker, subject.guarantee(), scale.script(seed), random.split());
  }

  /** Runs the test, and passes each crash to the checker. Blocks until it ends. */
  void run() throws InterruptedException {
    int incarnations = 1 + random(scale.incarnations());
    for (int i = 0; i < incarnations; i++) {
      try {
        run(i > 0 && random(LOG_ALONE_IN) == 0);
      } catch (IOException e) {
        checker.addFailure(expected.crash(CrashClass.PROCESS, 0L), e);
        return;
      }
    }
  }

  private void run(boolean logAlone) throws IOException, InterruptedException {
    FailureSites.Failure injected = random(2) == 0 ? places.next(split().nextDouble()) : null;
    expected.opening(disk);
    SimDisk own = disk; // while this log is open
    own.hook(operation -> before(operation, null, own));
    ScriptedLog log = logAlone ? subject.openLog(disk) : subject.open(disk, store());
    try {
      expected.opened(log);
      own.hook(operation -> before(operation, injected, own));
      write(log);
    } catch (CrashWorkload.StuckException e) {
      throw e; // not closed, because closing could block for ever too
    } catch (IOException e) {
      if (!expected.expectsFailure()) {
        IOException another = close(log);
        if (another != null) {
          e.addSuppressed(another);
        }
        throw e;
      }
    }
    end(log);
  }

  private void write(ScriptedLog log) throws IOException, InterruptedException {
    SplittableRandom own = split();
    int outstanding = scale.outstanding(own);
    int snapshotEvery = own.nextInt(3) == 0 ? 0 : 1 + own.nextInt(scale.records() / 2);
    CrashWorkload.Habits habits =
        CrashWorkload.Habits.any(own, outstanding, snapshotEvery, 0, PAUSE, scale.shortened());
    new CrashWorkload(log, expected, habits, own).write(scale.records(own));
  }

  /** Chooses the store's options. Some stores keep more of the log than the snapshot needs. */
  private StoreOptions store() {
    return random(2) == 0
        ? StoreOptions.MANUAL
        : StoreOptions.MANUAL.withLowWaterMark((snapshotLsn, ages) -> snapshotLsn / 2 + 1);
  }

  private void end(ScriptedLog log) throws IOException, InterruptedException {
    if (expected.expectsFailure() || random(2) == 0 || !closed(log)) {
      CrashedDisk state = expected.crash();
      disk.kill();
      disk = state.disk().crash(CrashClass.PROCESS, 0); // a copy of the same state
      expected.check(state);
      if (close(log) instanceof CrashWorkload.StuckException stuck) {
        throw stuck;
      } // any other failure is expected, because the disk has crashed
      expected.died(state);
      return;
    }
    expected.closed();
    disk.hook(operation -> {});
    expected.check(expected.crash(CrashClass.POWER, null));
    for (int i = 0; i < DAMAGED_BITS / scale.rarer(); i++) {
      checker.checkCorrupted(expected.crash(CrashClass.PROCESS, 0L), split().nextLong());
    }
    if (copying.nextInt(COPIED_IN) == 0) {
      SimDisk empty = new SimDisk("copy of " + disk);
      new SnapshotReplica(subject, checker, expected.script(), copying.split(), empty).of(disk);
    }
  }

  /** Closes the log normally. Returns false if the device has a fault. */
  private boolean closed(ScriptedLog log) throws IOException, InterruptedException {
    IOException failure = close(log);
    if (failure != null && !expected.expectsFailure()) {
      throw failure;
    }
    return !expected.expectsFailure();
  }

  /** Closes the log, and returns its failure, if any. */
  private IOException close(ScriptedLog log) throws InterruptedException {
    try {
      CrashWorkload.close(log, expected);
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  /**
   * Simulates crashes before operations, more often before rare ones, and always after a device
   * fault.
   */
  private void before(Operation operation, FailureSites.Failure injected, SimDisk own) {
    if (!operation.kind().changes()) {
      return;
    }
    boolean common =
        List.of(Operation.Kind.WRITE, Operation.Kind.SYNC).contains(operation.kind())
            && operation.name().startsWith("segment-");
    own.syncDelay(Duration.ofMillis(SYNC_MS[random(SYNC_MS.length)])); // for this or the next sync
    if (random(scale.rarer() * (common ? COMMON_CRASHED_IN : RARE_CRASHED_IN)) == 0
        || !common && expected.expectsFailure()) {
      expected.check(expected.crash());
    }
    if (injected != null && injected.beginsWith(operation, own)) {
      // last, so that a concurrent operation does not fail instead of this one
      expected.expectFailure();
      injected.begin(operation, own);
    }
  }

  private int random(int bound) {
    synchronized (random) {
      return random.nextInt(bound);
    }
  }

  private SplittableRandom split() {
    synchronized (random) {
      return random.split();
    }
  }
}
