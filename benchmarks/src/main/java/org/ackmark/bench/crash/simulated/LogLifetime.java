package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.OpenedLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.sim.Strictness;
import org.ackmark.wal.store.StoreOptions;

/**
 * Tests one log from an empty disk on. The log is opened and used several times, and then closed,
 * killed, or stopped by a fault of its device. Crashes are simulated at any time in between. For
 * one thread.
 */
final class LogLifetime {
  private static final int DAMAGED_BITS = 3; // for each closed log
  private static final int LOG_ALONE_IN = 3; // one in this many chapters
  private static final int COPIED_IN = 6; // one in this many closed logs

  /** Delays of syncs. Other threads write meanwhile, and the sync does not cover their records. */
  private static final int[] SYNC_MS = {0, 0, 1, 2, 6};

  /** Long enough for the log to write an idle mark. */
  private static final Duration PAUSE = Duration.ofNanos(2 * KillLab.IDLE_MARK_NS + 1_500_000);

  private static final int COMMON_CRASHED_IN = 8; // one in this many writes and syncs of records
  private static final int RARE_CRASHED_IN = 2; // one in this many other operations

  private final TestedLog subject;
  private final FailurePlaces places;
  private final StateJudge inquest;
  private final SplittableRandom random; // guarded by itself
  private final SplittableRandom copying;
  private final RecordSizes scale;
  private final ExpectedRecords account;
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
      FailurePlaces places,
      StateJudge inquest,
      long seed,
      boolean lying) {
    this.places = places;
    this.inquest = inquest;
    this.random = new SplittableRandom(seed);
    this.copying = new SplittableRandom(~seed);
    int sectorBytes = random.nextBoolean() ? SimDisk.SECTOR_BYTES : 4096;
    this.disk = new SimDisk("seed=" + seed, Strictness.POSIX_WORST, sectorBytes);
    disk.faults().syncsLie(lying);
    this.scale = scales.apply(random);
    this.subject = scale.log(small);
    this.account =
        new ExpectedRecords(inquest, subject.guarantee(), scale.script(seed), random.split());
  }

  /** Runs the test, and passes each crash to the inquest. Blocks until it ends. */
  void live() throws InterruptedException {
    int chapters = 1 + random(scale.chapters());
    for (int i = 0; i < chapters; i++) {
      try {
        live(i > 0 && random(LOG_ALONE_IN) == 0);
      } catch (IOException e) {
        inquest.holdFailed(account.crash(CrashClass.PROCESS, 0L), e);
        return;
      }
    }
  }

  private void live(boolean logAlone) throws IOException, InterruptedException {
    FailurePlaces.Failure mishap = random(2) == 0 ? places.next(split().nextDouble()) : null;
    account.opening(disk);
    SimDisk own = disk; // while this log is open
    own.hook(operation -> before(operation, null, own));
    OpenedLog specimen = logAlone ? subject.openLog(disk) : subject.open(disk, store());
    try {
      account.opened(specimen);
      own.hook(operation -> before(operation, mishap, own));
      write(specimen);
    } catch (CrashWorkload.StuckException e) {
      throw e; // not closed, because closing could block for ever too
    } catch (IOException e) {
      if (!account.expectsFailure()) {
        IOException another = close(specimen);
        if (another != null) {
          e.addSuppressed(another);
        }
        throw e;
      }
    }
    end(specimen);
  }

  private void write(OpenedLog specimen) throws IOException, InterruptedException {
    SplittableRandom own = split();
    int outstanding = scale.outstanding(own);
    int snapshotEvery = own.nextInt(3) == 0 ? 0 : 1 + own.nextInt(scale.records() / 2);
    CrashWorkload.Habits habits =
        CrashWorkload.Habits.any(own, outstanding, snapshotEvery, 0, PAUSE, scale.shortened());
    new CrashWorkload(specimen, account, habits, own).write(scale.records(own));
  }

  /** Some stores keep more of the log than the snapshot needs. */
  private StoreOptions store() {
    return random(2) == 0
        ? StoreOptions.DEFAULTS
        : StoreOptions.DEFAULTS.withLowWaterMark((snapshotLsn, ages) -> snapshotLsn / 2 + 1);
  }

  private void end(OpenedLog specimen) throws IOException, InterruptedException {
    if (account.expectsFailure() || random(2) == 0 || !closed(specimen)) {
      CrashedDisk state = account.crash();
      disk.kill();
      disk = state.disk().crash(CrashClass.PROCESS, 0); // a copy of the same state
      account.hold(state);
      if (close(specimen) instanceof CrashWorkload.StuckException stuck) {
        throw stuck;
      } // any other failure is expected, because the disk has crashed
      account.died(state);
      return;
    }
    account.closed();
    disk.hook(operation -> {});
    account.hold(account.crash(CrashClass.POWER, null));
    for (int i = 0; i < DAMAGED_BITS / scale.rarer(); i++) {
      inquest.holdDamaged(account.crash(CrashClass.PROCESS, 0L), split().nextLong());
    }
    if (copying.nextInt(COPIED_IN) == 0) {
      SimDisk empty = new SimDisk("copy of " + disk);
      new SnapshotReplica(subject, inquest, account.script(), copying.split(), empty).of(disk);
    }
  }

  /** Closes the log normally. Returns false if the device has a fault. */
  private boolean closed(OpenedLog specimen) throws IOException, InterruptedException {
    IOException failure = close(specimen);
    if (failure != null && !account.expectsFailure()) {
      throw failure;
    }
    return !account.expectsFailure();
  }

  /** Closes the log, and returns its failure, if any. */
  private IOException close(OpenedLog specimen) throws InterruptedException {
    try {
      CrashWorkload.close(specimen, account);
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  /**
   * Simulates crashes before operations, more often before rare ones, and always after a fault of
   * the device.
   */
  private void before(Operation operation, FailurePlaces.Failure mishap, SimDisk own) {
    if (!operation.kind().changes()) {
      return;
    }
    boolean common =
        List.of(Operation.Kind.WRITE, Operation.Kind.SYNC).contains(operation.kind())
            && operation.name().startsWith("segment-");
    own.syncDelay(Duration.ofMillis(SYNC_MS[random(SYNC_MS.length)])); // for this or the next sync
    if (random(scale.rarer() * (common ? COMMON_CRASHED_IN : RARE_CRASHED_IN)) == 0
        || !common && account.expectsFailure()) {
      account.hold(account.crash());
    }
    if (mishap != null && mishap.beginsWith(operation, own)) {
      // last, so that a concurrent operation does not fail instead of this one
      account.expectFailure();
      mishap.begin(operation, own);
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
