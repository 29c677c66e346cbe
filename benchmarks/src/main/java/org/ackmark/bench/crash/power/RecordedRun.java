package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.wal.Guarantee;

/**
 * One recorded run of a log on a real file system: its acknowledgements and its block I/O trace.
 *
 * @param testedFs the file system before the run
 */
record RecordedRun(
    TestedLog subject, TestedFileSystem testedFs, AcknowledgementTimes acks, BlockTrace trace)
    implements CrashableRun {
  @Override
  public CrashedLog log() {
    return subject.log();
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) {
    return verdict(state, RecoveryLane.recover(directory, subject, acks.script()));
  }

  @Override
  public StateVerdict refused(CrashState state, RecoveryFinding why) {
    return verdict(state, why);
  }

  @Override
  public List<CrashState> suspicious() {
    List<CrashState> early =
        subject.guarantee() == Guarantee.POWER_LOSS ? EarlyAcknowledgement.states(this) : List.of();
    if (subject.isOurs()) {
      return early;
    }
    // In an unknown format the records may not be recognized, and then all seem to be early.
    return Stream.concat(
            early.stream().limit(2),
            StateSelection.afterAcknowledgements(trace, acks::ackedLsn).stream())
        .distinct()
        .sorted(Comparator.comparingInt(CrashState::cut))
        .toList();
  }

  @Override
  public String keep(CrashState state, StateVerdict verdict, Path file) throws IOException {
    Reproducer.of(this, state, verdict).save(file);
    return "ackmark crash --replay " + file;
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
    return acks.verdict(judged.after(ackedLsn), atNs);
  }
}
