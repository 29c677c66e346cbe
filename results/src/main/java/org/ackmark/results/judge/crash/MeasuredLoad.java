package org.ackmark.results.judge.crash;

import java.util.Optional;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;

/**
 * How a measurement drove a log, which decides whether a crash test can vouch for it. Immutable.
 *
 * @param thirdParty whether the log has an adapter
 */
public record MeasuredLoad(boolean thirdParty, ThreadKind threads, int inFlight, int recordBytes) {
  public static MeasuredLoad of(Observation observation) {
    Point point = observation.point();
    return new MeasuredLoad(
        observation.ofThirdParty(), point.threadKind(), point.writers(), point.recordBytes());
  }

  public boolean isVouchedBy(CrashRow row) {
    return row.judged().passed() && gap(row).isEmpty();
  }

  /** Returns why a row that has passed says nothing about this load; empty for any other row. */
  public Optional<Gap> gap(CrashRow row) {
    if (!row.judged().passed()) {
      return Optional.empty();
    }
    Coverage covered = row.outcome().coverage();
    String again =
        "run %sackmark crash on this log again"
            .formatted(row.crashClass() == CrashClass.KILL ? "" : "sudo ");
    if (covered == null) { // a program, or a release that tested both ways only in its own logs
      return Gap.unless(
          !thirdParty || (threads.blocks() && inFlight == 1),
          "the crash test is of an older Ackmark, which tried no callbacks or overlapping appends",
          again);
    }
    return Gap.unless(
        (threads.blocks() ? covered.blocking() : covered.callbacks()) > 0,
        "the crash test saw no %s, which were measured"
            .formatted(threads.blocks() ? "blocking commits" : "callbacks"),
        again + ", with more --states");
  }
}
