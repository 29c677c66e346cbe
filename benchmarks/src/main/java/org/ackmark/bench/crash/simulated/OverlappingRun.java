package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.StallTimer;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * One crash test of a bare log under a load of the benchmarks. The disk is copied at random
 * acknowledgements, and checked after the load, so that no check keeps the writers apart. Single
 * use.
 */
final class OverlappingRun {
  private static final int WRITERS = 96;
  private static final int RECORDS = 2 * WRITERS;
  private static final int RECORD_BYTES = 1 << 10;
  private static final int SEGMENT_BYTES = 64 << 10;
  private static final int BUFFER_BYTES = 256 << 10; // holds all records, so that no append waits
  private static final int CRASHED_IN = 12; // one in this many acknowledgements

  private final TestedLog subject;
  private final SimDisk disk;
  private final RecordScript script;
  private final CoverageCounter covered = new CoverageCounter();
  private final SplittableRandom random; // guarded by this, as is all below
  private final List<Commit> commits = new ArrayList<>();
  private final List<CrashedDisk> states = new ArrayList<>();

  /** Prepares a test of a log from {@link SimulatedLab#small} on an empty disk. */
  OverlappingRun(TestedLog small, SimDisk disk, long seed) {
    this.subject = small;
    this.disk = disk;
    this.script = RecordScript.ofNumbered(seed, RECORD_BYTES / 4, RECORD_BYTES);
    this.random = new SplittableRandom(seed);
  }

  /** Runs the test, and passes each crash to the checker. Blocks until it ends. */
  Coverage run(ThreadKind threads, StateChecker checker) throws InterruptedException {
    Future<Void> load = Tasks.start("load", () -> write(threads));
    try {
      StallTimer timer = new StallTimer();
      while (!load.isDone()) {
        if (timer.isOver(covered.coverage().maxLogBytes())) {
          throw new IOException("writers are blocked for ever");
        }
        Thread.sleep(1);
      }
      Tasks.result(load, "under the load of " + threads.label());
    } catch (IOException e) {
      checker.addFailure(crash(CrashClass.PROCESS), e);
      return Coverage.NONE;
    } finally {
      load.cancel(true);
    }
    states.forEach(checker::checkNumbered);
    return covered.coverage().withRolls(new SegmentEntries(disk).rolls());
  }

  private void write(ThreadKind threads) throws IOException, InterruptedException {
    WalOptions options =
        subject.options().withSegmentBytes(SEGMENT_BYTES).withBufferBytes(BUFFER_BYTES);
    try (Wal log = Wal.open(disk, options)) {
      disk.syncDelay(Duration.ofMillis(1)); // other threads append meanwhile
      BenchmarkLoad.Writers writers = new BenchmarkLoad.Writers(threads, WRITERS, 0, RECORDS);
      new BenchmarkLoad(log, script, writers, this::acknowledged).write();
    }
  }

  private synchronized void acknowledged(Commit commit) {
    covered.add(commit, script);
    commits.add(commit);
    if (random.nextInt(CRASHED_IN) == 0) {
      boolean syncs = StateChecker.survives(subject.guarantee(), CrashClass.POWER);
      states.add(crash(syncs || random.nextBoolean() ? CrashClass.POWER : CrashClass.PROCESS));
    }
  }

  private synchronized CrashedDisk crash(CrashClass died) {
    SimDisk left =
        random.nextBoolean() ? disk.crashLosingAll(died) : disk.crash(died, random.nextLong());
    left.syncDelay(Duration.ZERO);
    AcknowledgedRecords acks = new AcknowledgedRecords(script, 0);
    commits.forEach(commit -> acks.acknowledged(commit.lsn(), commit.ackedNs()));
    return new CrashedDisk(left, died, script, acks, acks.ackedLsn(), 0, 0, 0);
  }
}
