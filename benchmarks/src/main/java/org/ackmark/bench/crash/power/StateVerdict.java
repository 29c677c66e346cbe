package org.ackmark.bench.crash.power;

import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashedLog;

/**
 * The result of a recovery, compared with what the subject had acknowledged before the crash.
 *
 * @param loss missing records; none if the log has a fault
 */
record StateVerdict(CrashClass crashClass, RecoveryFinding found, long ackedLsn, Loss loss) {

  static StateVerdict of(RecordedRun run, CrashState state, RecoveryFinding found) {
    long atNs = run.tape().atNs(state.cut());
    // records that a recovery has shown to callers must remain, whatever the log guarantees
    long servedLsn = run.lives().servedLsn(atNs);
    RecoveryFinding judged =
        found.reaching(
            servedLsn,
            () ->
                "it ends at lsn=%s, but an earlier recovery had shown lsn=%s"
                    .formatted(found.lsn(), servedLsn));
    long ackedLsn = run.lives().ackedLsn(atNs);
    if (!run.subject().isOurs()) { // ours promise a prefix
      judged = judged.withGapAfter(Math.max(ackedLsn, servedLsn));
    }
    return new StateVerdict(
        state.crashClass(),
        judged.after(ackedLsn),
        ackedLsn,
        judged.sound() ? run.lives().loss(judged.lsn(), atNs) : Loss.NONE);
  }

  /** Returns whether a subject with these promises breaks one. */
  boolean breaks(CrashedLog log) {
    return !found.sound()
        || loss.records() > 0
            && (crashClass.coveredBy(log.guarantee())
                || exceeds(loss.windowNs(), log.statedWindowNs())
                || exceeds(loss.bytes(), log.statedWindowBytes()));
  }

  private static boolean exceeds(long value, Long stated) {
    return stated != null && value > stated;
  }

  String text() {
    return found.detail().isEmpty()
        ? "%s acknowledged records are missing after lsn=%s".formatted(loss.records(), found.lsn())
        : found.detail();
  }
}
