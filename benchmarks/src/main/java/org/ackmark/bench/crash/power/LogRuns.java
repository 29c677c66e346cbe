package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.wal.Guarantee;

/**
 * Records successive runs of a log for power loss tests. Every second run starts from the disk
 * contents left by a crash of the previous run, and every third run includes a process kill. Half
 * of the runs include records larger than a log segment. Such large records make the disk images
 * several times larger, and slower to check. Not thread-safe.
 */
final class LogRuns implements FaultedRuns {
  private static final int VALUE_BYTES = 200;
  private static final long RECORDS = 600; // about five segments
  private static final int MAX_OUTSTANDING = 512; // more than the buffer holds
  private static final long SNAPSHOT_EVERY = 250;
  private static final long PACE_NS = 250_000; // a log that doesn't wait then takes 150 ms

  private final TestedLog subject;
  private final PowerHarness harness;
  private final SplittableRandom random;
  private int runs;
  private RecordedRun last; // null before the first

  /** Creates the runs of a log from {@link KillLab#small}. */
  LogRuns(TestedLog subject, PowerHarness harness, SplittableRandom random) {
    this.subject = subject;
    this.harness = harness;
    this.random = random;
  }

  @Override
  public CrashedLog log() {
    return subject.log();
  }

  /**
   * Returns true for Ackmark's logs that never sync by themselves: the snapshots and tiny segments
   * of these runs cause syncs.
   */
  @Override
  public boolean forcesSyncs() {
    return subject.isOurs() && !subject.spec().mayLose(CrashClass.POWER).isLimited();
  }

  @Override
  public CrashableRun next() throws IOException, InterruptedException {
    last = runs % 2 == 0 ? fresh() : resumed(last);
    runs++;
    return last;
  }

  @Override
  public void repeatKind() {
    runs--;
  }

  @Override
  public FaultTiming moments(long stallNs) throws IOException, InterruptedException {
    return FaultTiming.of(fresh().trace(), RECORDS, stallNs);
  }

  @Override
  public CrashableRun through(FaultInjection course) throws IOException, InterruptedException {
    runs++;
    return harness.recorder().record(subject, harness.testedFs(), script(), load(), course);
  }

  private RecordedRun fresh() throws IOException, InterruptedException {
    return harness.recorder().record(subject, harness.testedFs(), script(), 0, load());
  }

  private RecordScript script() {
    int largeBytes = runs / 2 % 2 == 1 ? KillLab.LARGE_BYTES : 0;
    return new RecordScript(random.nextLong(), VALUE_BYTES, largeBytes);
  }

  /** Records a run that continues after a power loss, with the same content of the device. */
  private RecordedRun resumed(RecordedRun before) throws IOException, InterruptedException {
    BlockTrace trace = before.trace();
    List<CrashState> states =
        new FlushEpoch(trace, trace.events().size() - 1).states(random.nextLong());
    CrashState state = states.getFirst();
    TestedFileSystem left = harness.testedFs().holding(new TracePlayer(trace).image(state));
    RecordScript script = before.acks().script();
    RecoveryFinding found = harness.lanes().first().inspect(left.empty(), subject, script);
    return found.valid()
        ? harness.recorder().record(subject, left, script, found.lsn(), load())
        : fresh();
  }

  /**
   * Chooses the load. In every second run, a log that waits for the device receives records faster
   * than it can sync.
   */
  private Load load() {
    int acks = runs % 3 == 2 ? 2 : 1;
    int outstanding = 2 << random.nextInt(4);
    return subject.guarantee() == Guarantee.POWER_LOSS && runs % 2 == 0
        ? new Load(RECORDS, acks, MAX_OUTSTANDING, SNAPSHOT_EVERY, 0)
        : new Load(RECORDS, acks, outstanding, SNAPSHOT_EVERY, PACE_NS);
  }
}
