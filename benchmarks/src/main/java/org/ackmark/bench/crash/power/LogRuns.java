package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.wal.Guarantee;

/**
 * Records successive runs of a log for power loss tests. A third-party log goes through each {@link
 * RunKind}.
 *
 * <p>Ackmark's logs alternate between two such runs and two under a store, which takes snapshots.
 * The second of those starts from a crash of the first, and every third includes a process kill.
 * Half of them have records larger than a segment. Not thread-safe.
 */
final class LogRuns implements FaultedRuns {
  private static final int VALUE_BYTES = 200;
  private static final long RECORDS = 600; // about five segments
  private static final int MAX_OUTSTANDING = 512; // more than the buffer holds
  private static final long SNAPSHOT_EVERY = 250;
  private static final long PACE_NS = 250_000; // a log that doesn't wait then takes 150 ms
  private static final long DISK_FOR_LONG_RUN_BYTES = 512 << 20;
  private static final int ENOUGH_ROLLS = 3; // in one run

  /** The simulation stalls Ackmark's logs and crashes them between their calls, and is faster. */
  private static final List<RunKind> OF_OURS =
      List.copyOf(EnumSet.range(RunKind.MIXED, RunKind.LONE_WRITER));

  private final TestedLog subject;
  private final PowerHarness harness;
  private final SplittableRandom random;
  private final Deque<RunKind> untried = new ArrayDeque<>(); // in this round
  private int rounds;
  private int runs;
  private int storeRuns;
  private RunKind lastKind; // null after the run of a store
  private RecordedRun last; // null before the first
  private RecordedRun lastOfStore;
  private UnaryOperator<CrashState> allowed = UnaryOperator.identity();

  /** Creates the runs of a log from {@link SmallLog#of}. */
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
  public boolean hasUntriedKind() {
    boolean left = subject.isOurs() ? untried.contains(RunKind.CALLBACKS) : !untried.isEmpty();
    return rounds == 0 || (rounds == 1 && left);
  }

  @Override
  public CrashableRun next() throws IOException, InterruptedException {
    lastKind = isTurnOfStore() ? null : nextKind();
    runs++;
    return lastKind == null ? underStore() : bare(lastKind);
  }

  private boolean isTurnOfStore() {
    return subject.isOurs() && runs / 2 % 2 == 0;
  }

  private RunKind nextKind() {
    if (untried.isEmpty()) {
      untried.addAll(subject.isOurs() ? OF_OURS : List.of(RunKind.values()));
      // The long run is slow, so only rounds 1, 3, 7 and so on have it.
      if (Integer.bitCount(++rounds + 1) > 1
          || harness.testedFs().empty().sizeBytes() < DISK_FOR_LONG_RUN_BYTES) {
        skipLongRun();
      }
      untried.removeIf(kind -> !kind.appliesTo(subject));
    }
    return untried.remove();
  }

  private void skipLongRun() {
    untried.removeAll(Set.of(RunKind.LONG, RunKind.AFTER_ROLL));
  }

  @Override
  public void keepPower() {
    allowed = CrashState::asKernelCrash;
  }

  @Override
  public Optional<TestedLog> thirdParty() {
    return Optional.of(subject).filter(it -> !it.isOurs());
  }

  @Override
  public void repeatKind() {
    runs--;
    if (lastKind == null) {
      storeRuns--;
    } else {
      untried.addFirst(lastKind);
    }
  }

  private RecordedRun bare(RunKind kind) throws IOException, InterruptedException {
    LogStart start = fresh(kind.script(random.nextLong()));
    if (kind.continues() && last != null) {
      start = start.after(last, allowed.apply(last.chosen().getLast())).orElse(start);
    }
    last = null; // in case the log fails
    Surroundings surroundings = kind.surroundings(harness.testedFs().type());
    last =
        start
            .record(kind.load(subject.spec().mayLose(CrashClass.POWER)), surroundings)
            .examined(surroundings.momentsNs(), harness.lanes().first());
    if (kind == RunKind.LONG ? last.rollCount() == 0 : last.rollCount() >= ENOUGH_ROLLS) {
      skipLongRun();
    }
    if (!untried.isEmpty() && untried.element().continues()) {
      last = last.continuedFrom(Continuation.of(last, harness.lanes().first(), random));
    }
    return last;
  }

  private RecordedRun underStore() throws IOException, InterruptedException {
    LogStart start = fresh(storeScript());
    if (storeRuns % 2 == 1) {
      CrashState end = FlushEpoch.last(lastOfStore.trace()).states(random.nextLong()).getFirst();
      start = start.after(lastOfStore, allowed.apply(end)).orElse(start);
    }
    lastOfStore = start.record(storeLoad(), Surroundings.QUIET);
    storeRuns++;
    return lastOfStore;
  }

  private LogStart fresh(RecordScript script) {
    return LogStart.of(subject, harness, script);
  }

  @Override
  public Optional<ShortRuns> shortRuns() {
    return Optional.of(LoneWriterRuns.of(subject, harness, random.nextLong()));
  }

  @Override
  public LogRuns mountedWith(String options) {
    LogRuns other = new LogRuns(subject, harness.mountingWith(options), random);
    other.untried.add(lastKind);
    return other;
  }

  @Override
  public FaultTiming moments(long stallNs) throws IOException, InterruptedException {
    return FaultTiming.of(
        fresh(faultedScript()).record(faultedLoad(), Surroundings.QUIET).trace(), RECORDS, stallNs);
  }

  @Override
  public CrashableRun through(FaultInjection course) throws IOException, InterruptedException {
    runs++;
    storeRuns += isTurnOfStore() ? 1 : 0;
    LogStart start = fresh(faultedScript());
    return harness
        .recorder()
        .record(subject, start.disk(), start.script(), faultedLoad(), course, start.tracer());
  }

  private RecordScript faultedScript() {
    return isTurnOfStore()
        ? storeScript()
        : (runs % 3 == 2 ? RunKind.RESTARTED : RunKind.MIXED).script(random.nextLong());
  }

  private Load faultedLoad() {
    int outstanding = runs % 2 == 0 && waitsForDevice() ? 64 : 8;
    long paceNs = waitsForDevice() ? 0 : PACE_NS;
    return isTurnOfStore() ? storeLoad() : new Load(RECORDS, 1, outstanding, 0, paceNs);
  }

  private RecordScript storeScript() {
    return new RecordScript(
        random.nextLong(), VALUE_BYTES, storeRuns / 2 % 2 == 1 ? SmallLog.LARGE_BYTES : 0);
  }

  /**
   * In every second run, a log that waits for the device receives records faster than it can sync.
   */
  private Load storeLoad() {
    int incarnations = storeRuns % 3 == 2 ? 2 : 1;
    return waitsForDevice() && storeRuns % 2 == 0
        ? new Load(RECORDS, incarnations, MAX_OUTSTANDING, SNAPSHOT_EVERY, 0)
        : new Load(RECORDS, incarnations, 2 << random.nextInt(4), SNAPSHOT_EVERY, PACE_NS);
  }

  private boolean waitsForDevice() {
    return subject.guarantee() == Guarantee.POWER_LOSS;
  }
}
