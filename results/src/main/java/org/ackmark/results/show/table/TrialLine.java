package org.ackmark.results.show.table;

import org.ackmark.results.judge.load.RateFate;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Terms;

/** Words one measurement at an offered rate for a progress line. Pure. */
public final class TrialLine {
  private TrialLine() {}

  /** Returns its response times, and with an objective also its verdict. */
  public static String of(RateTrial trial, Slo slo, boolean syncsDropped) {
    RateFate fate = trial.fate(slo);
    if (fate == RateFate.NO_RESULT) {
      return trial.observation().status() + ": " + trial.observation().why();
    }
    boolean bounded = !slo.terms().isEmpty();
    return (bounded
            ? terms(slo, trial.response())
            : "p99 " + Quantities.time(trial.response().p99Ns()))
        + (fate.fellBehind() ? "  missed its rate" : "")
        + (trial.disturbed() ? "  (disturbed)" : "")
        + (bounded ? "  " + Terms.cell(verdict(trial, slo, syncsDropped)) : "")
        + trial.laggingFollower().map(it -> ": " + it).orElse("");
  }

  private static String verdict(RateTrial trial, Slo slo, boolean syncsDropped) {
    return switch (trial.outcome(slo)) {
      case MET ->
          syncsDropped
              ? Terms.INCONCLUSIVE + " (dropped syncs)"
              : trial.laggingFollower().isEmpty() ? Terms.PASSED : Terms.INCONCLUSIVE;
      case INCONCLUSIVE ->
          Terms.INCONCLUSIVE + (trial.missedBySharing(slo).isPresent() ? " (shared machine)" : "");
      case NOT_MET -> Terms.FAILED;
    };
  }

  private static String terms(Slo slo, Latency response) {
    StringBuilder text = new StringBuilder();
    for (Slo.Term term : slo.terms()) {
      Long ns = term.statistic().of(response);
      boolean met = term.outcome(response) == Outcome.MET;
      String sign = met ? term.sign() : term.inclusive() ? ">" : ">=";
      text.append(text.isEmpty() ? "" : ", ").append(term.statistic().label()).append(' ');
      text.append(
          ns == null
              ? "needs " + Quantities.number(term.statistic().minCount()) + " values"
              : "%s %s %s"
                  .formatted(Quantities.time(ns), sign, Quantities.exactTime(term.limitNs())));
    }
    return text.toString();
  }
}
