package org.ackmark.bench.systems;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.Finding;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.verdict.DurableSyncs;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;

/** The evidence and the words that both forms of {@code ackmark check} share. */
final class CheckAnswer {
  static final String MEASURE_AGAIN = "repeat the check with a longer --time on an idle disk";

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
    return DurableSyncs.of(syncs) instanceof Verdict.Failed
        ? DurableSyncs.gap(syncs).map(gap -> new Verdict.Failed(gap.text()))
        : Optional.empty();
  }

  static Optional<Gap> implausible(boolean tooFast) {
    return Gap.unless(
        !tooFast,
        "syncs were implausibly fast for a real device",
        "look for a layer that acknowledges syncs without writing");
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
    return "NO, this directory is not safe for " + program + ": " + why + ".";
  }
}
