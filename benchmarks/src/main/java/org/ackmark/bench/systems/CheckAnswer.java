package org.ackmark.bench.systems;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Terms;

/** The evidence and the words that both forms of {@code ackmark check} share. */
final class CheckAnswer {
  static final String MEASURE_AGAIN = "repeat the check with a longer --time on an idle disk";

  /** It needs no reason in a result, because the figures say all. */
  static final Verdict TOO_SLOW = new Verdict.Failed("the disk is too slow");

  private static final Set<String> ABOUT_SYNCS =
      Set.of("D10", DurableSyncs.REACH, DurableSyncs.FOLLOWED);

  private CheckAnswer() {}

  static List<Finding> aboutSyncs(List<Finding> findings) {
    return findings.stream().filter(finding -> ABOUT_SYNCS.contains(finding.id())).toList();
  }

  /** Returns the finding about syncs, unless the answer already states it. */
  static Optional<String> shown(List<Finding> syncs, String answer) {
    return Optional.of(DurableSyncs.of(syncs).sentence()).filter(each -> !answer.contains(each));
  }

  /** Returns the failure of a directory that drops syncs, whatever its speed. */
  static Optional<Verdict> dropped(List<Finding> syncs) {
    return SyncDoubts.of(syncs).dropped().map(gap -> new Verdict.Failed(gap.text()));
  }

  static Optional<Gap> implausible(boolean tooFast) {
    return Gap.unless(
        !tooFast,
        "syncs were implausibly fast for a real device",
        "look for a layer that acknowledges syncs without writing");
  }

  /** Returns a gap if the times lack a statistic that has a bound. */
  static Optional<Gap> tooFew(String what, Optional<Slo> slo, Latency times) {
    return slo.filter(bounds -> bounds.statistics().stream().anyMatch(it -> it.of(times) == null))
        .map(_ -> "too few %s (%s)".formatted(what, times.percentilesSkipped()))
        .map(why -> new Gap(why, "use a longer --time"));
  }

  static Optional<Gap> tooClose(String drift, String limit) {
    String why =
        "measurement rounds differ by %s, and the result is too close to %s to decide"
            .formatted(drift, limit);
    return Optional.of(new Gap(why, MEASURE_AGAIN));
  }

  static Gap unsupported(String why) {
    return new Gap("this write method is not supported here: " + why, "choose another file system");
  }

  static Outcome outcome(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Passed _ -> Outcome.MET;
      case Verdict.Failed _ -> Outcome.NOT_MET;
      case Verdict.NotJudged _ -> Outcome.INCONCLUSIVE;
    };
  }

  static String tried(String imitated, List<Finding> syncs) {
    return "Ackmark imitated the writes of %s, and found that %s"
        .formatted(imitated, DurableSyncs.of(syncs).sentence());
  }

  static String unsafe(String program, String why) {
    return Terms.FAILED + ": this directory is not safe for " + program + ": " + why + ".";
  }

  /** Returns the start of an answer; {@code proviso} qualifies only a pass. */
  static String opening(Outcome outcome, String proviso, String program) {
    return switch (outcome) {
      case MET -> Terms.PASSED + ": " + proviso + "this disk is fast enough for " + program;
      case NOT_MET -> Terms.FAILED + ": this disk is too slow for " + program;
      case INCONCLUSIVE -> Terms.INCONCLUSIVE + " whether this disk is fast enough for " + program;
    };
  }
}
