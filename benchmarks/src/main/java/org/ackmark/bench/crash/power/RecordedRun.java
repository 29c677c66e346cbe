package org.ackmark.bench.crash.power;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.CauseAnalysis;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.ReplayCommand;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.Symptom;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.crash.lab.WatchedRecovery;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Guarantee;

/**
 * One recorded run of a log on a real file system: its acknowledgements and its block I/O trace.
 *
 * @param testedFs the file system before the run
 * @param rolls the first record after each roll; null if they are unknown
 * @param chosen further crashes to test; the next run may continue from the last of them
 */
@RecordBuilder
record RecordedRun(
    TestedLog subject,
    TestedFileSystem testedFs,
    AcknowledgementTimes acks,
    BlockTrace trace,
    List<Long> rolls,
    List<CrashState> chosen,
    RecordedCalls calls)
    implements CrashableRun, RecordedRunBuilder.With {
  static final RecordedCalls UNTRACED =
      RecordedCalls.none("system calls are not traced in a control test");

  private static final long LARGE_BYTES = 32 << 20;
  private static final int LONGEST_PAUSES = 6;

  RecordedRun(
      TestedLog subject, TestedFileSystem testedFs, AcknowledgementTimes acks, BlockTrace trace) {
    this(subject, testedFs, acks, trace, null, List.of(), UNTRACED);
  }

  /**
   * Returns a copy that knows its rolls, and crashes at these times and at its end. {@code lane}
   * must be free meanwhile.
   */
  RecordedRun examined(List<Long> atNs, RecoveryLane lane) throws IOException {
    long heldLsn = acks.servedLsn(trace.atNs(0));
    List<Long> own =
        new LaneCrash(this, CrashState.atEnd(trace, CrashState.Shape.KEPT), lane)
            .mount(directory -> Rolls.in(directory, acks.script()))
            .flatMap(all -> all)
            .map(all -> all.stream().filter(number -> number > heldLsn).toList())
            .orElse(null);
    List<CrashState> states = new ArrayList<>();
    for (long ns : atNs) {
      states.add(CrashState.at(trace, trace.firstAfter(ns), CrashState.Shape.PREFIX));
    }
    states.add(CrashState.atEnd(trace, CrashState.Shape.KEPT));
    return withRolls(own).withChosen(states);
  }

  RecordedRun continuedFrom(CrashState state) {
    return withChosen(Stream.concat(chosen.stream(), Stream.of(state)).toList());
  }

  int rollCount() {
    return rolls == null ? 0 : rolls.size();
  }

  @Override
  public Optional<Coverage> coverage() {
    CoverageCounter counter = new CoverageCounter();
    acks.commits().forEach(commit -> counter.add(commit, acks.script()));
    return Optional.of(
        rolls == null ? counter.coverage() : counter.coverage().withRolls(rolls.size()));
  }

  @Override
  public boolean isLarge() {
    return acks.script().numbered()
        && acks.ackedLsn(System.nanoTime()) > acks.script().recordsIn(LARGE_BYTES);
  }

  @Override
  public Optional<String> warning() {
    return acks.failure()
        .map(why ->
            "a run ended after %s, because the log reported: %s"
                .formatted(Quantities.count(acks.acknowledgedInLast(), "record"), why));
  }

  @Override
  public long acknowledged(long atNs) {
    return acks.ackedLsn(atNs) - acks.servedLsn(trace.atNs(0));
  }

  @Override
  public CrashedLog log() {
    return subject.log();
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) throws IOException {
    RecordScript script = acks.script();
    if (subject.isOurs()) {
      return verdict(state, RecoveryLane.recover(directory, subject, script));
    }
    // A log that has reached a limit of its own can't be asked for another commit.
    boolean mayBeFull = !chosen.isEmpty() && acks.failure().isPresent();
    RecoveryFinding found =
        WatchedRecovery.of(
            () ->
                mayBeFull
                    ? subject.bare(directory, script).inspect(script)
                    : subject.inspect(directory, script),
            (isLarge() ? 5 : 1) * HangTimer.LIMIT_NS);
    if (found.ranOutOfMemory() && isLarge()) {
      throw new TooSlowException(found.detail(), "set a larger -Xmx in JDK_JAVA_OPTIONS");
    }
    return verdict(state, found);
  }

  @Override
  public StateVerdict refused(CrashState state, RecoveryFinding why) {
    return verdict(state, why);
  }

  @Override
  public List<CrashState> suspicious() {
    List<CrashState> early =
        subject.guarantee() == Guarantee.POWER_LOSS ? EarlyAcknowledgement.states(this) : List.of();
    List<CrashState> states = new ArrayList<>(early);
    states.addAll(chosen);
    if (!subject.isOurs()) {
      List<CrashState> after =
          StateSelection.atStartAndAfterAcknowledgements(trace, this::acknowledged);
      states.addAll(isLarge() ? after.subList(after.size() - 2, after.size()) : after);
      states.addAll(aroundRolls());
      if (subject.spec().lossWindow().isLimited()) {
        states.addAll(afterLongestPauses());
      }
      if (!isLarge()) {
        states.addAll(EarlyAcknowledgement.afterFewestFlushes(this));
      }
    }
    return states.stream().distinct().sorted(Comparator.comparingInt(CrashState::cut)).toList();
  }

  /** A log with a limit in time loses most just before the flush that it has put off longest. */
  private List<CrashState> afterLongestPauses() {
    return FlushEpoch.of(trace).stream()
        .map(FlushEpoch::dropped)
        .sorted(
            Comparator.comparingLong(
                it -> trace.atNs(Math.max(0, it.from() - 1)) - trace.atNs(it.cut())))
        .limit(LONGEST_PAUSES)
        .toList();
  }

  /**
   * Returns crashes around the first two rolls and the last: all unflushed writes are lost in the
   * first, and any in the others.
   */
  private List<CrashState> aroundRolls() {
    List<FlushEpoch> epochs = FlushEpoch.of(trace);
    List<CrashState> states = new ArrayList<>();
    for (int i = 0; i < rollCount(); i++) {
      if (i < 2 || i == rolls.size() - 1) {
        for (FlushEpoch epoch : Rolls.around(epochs, this, rolls.get(i))) {
          states.add(i == 0 ? epoch.dropped() : epoch.states(acks.script().seed()).getFirst());
        }
      }
    }
    return states;
  }

  @Override
  public Optional<Symptom> symptom(CrashState state, StateVerdict verdict) {
    return subject.isOurs()
        ? Optional.empty()
        : Optional.of(
            Symptom.of("power", verdict, () -> LossCircumstances.of(this, state, verdict.found())));
  }

  @Override
  public Diagnosis diagnose(CrashState state, StateVerdict verdict, RecoveryLane lane)
      throws IOException {
    return CauseAnalysis.ofLog(new LaneCrash(this, state, lane), verdict, calls, acks.commits());
  }

  @Override
  public String keep(CrashState state, StateVerdict verdict, Diagnosis why, Path file)
      throws IOException {
    Reproducer.of(this, state, verdict, why).save(file);
    return ReplayCommand.of(file);
  }

  /** Compares a recovery with what had been acknowledged, or read, before the crash. */
  StateVerdict verdict(CrashState state, RecoveryFinding found) {
    long atNs = trace.atNs(state.cut());
    // Records that a recovery has returned to callers must remain, whatever the log guarantees.
    long servedLsn = acks.servedLsn(atNs);
    RecoveryFinding judged =
        found.reaching(
            servedLsn,
            () ->
                "the recovered log ends at lsn=%s, but an earlier recovery had reached lsn=%s"
                    .formatted(found.lsn(), servedLsn));
    long ackedLsn = acks.ackedLsn(atNs);
    if (!subject.isOurs()) { // Ackmark's logs guarantee a prefix without gaps
      judged = judged.withGapAfter(Math.max(ackedLsn, servedLsn));
    }
    return acks.verdict(judged, atNs);
  }
}
