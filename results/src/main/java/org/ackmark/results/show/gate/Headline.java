package org.ackmark.results.show.gate;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.history.GateMark;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.LatestRun;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.stats.Standing;

/** Sums up a history in one line, which never sounds better than the gate's verdict. Pure. */
public record Headline(History history) {
  public String text() {
    LatestRun worst =
        history.latest().stream().min(Comparator.comparing(LatestRun::outcome)).orElse(null);
    Outcome outcome = worst == null ? Outcome.INCONCLUSIVE : worst.outcome();
    String run =
        worst == null || worst.run() == null ? "latest run" : "run of " + worst.run().day();
    boolean open = !history.regressions().isEmpty();
    String failure =
        switch (outcome) {
          case BROKEN -> "A guarantee is broken in the " + run;
          case FAILED ->
              history.failures().isEmpty()
                  ? "The " + run + " has failed"
                  : "The %s has no result for %s"
                      .formatted(run, Quantities.count(history.failures().size(), "benchmark"));
          case REGRESSED -> open ? null : "The " + run + " has regressed";
          case INCONCLUSIVE, IMPROVED, SAME -> null;
        };
    return Phrases.joined(
        "; ",
        failure,
        failure == null || open ? regressions(outcome) : null,
        history.unknownOrder() == null ? null : "the order of some runs is unknown");
  }

  private String regressions(Outcome outcome) {
    // The gate counts a benchmark that may be recovering as undecided.
    long failing = count(it -> it.openSince() != null && !it.recovers());
    long open = failing > 0 ? failing : count(it -> it.openSince() != null);
    long judged = count(Headline::isJudged);
    if (history.series().isEmpty() && outcome == Outcome.INCONCLUSIVE) {
      return Terms.INCONCLUSIVE;
    }
    if (judged == 0) {
      return outcome == Outcome.INCONCLUSIVE
          ? Terms.INCONCLUSIVE
              + ": the gate needs four valid runs, and judges only the primary metric"
          : "No regression in the latest run";
    }
    long fresh = count(Series::failsAnew);
    long undecided = count(it -> it.recovers() || is(it, Standing.State.SUSPECT));
    long rest = count(it -> !isJudged(it) && it.failure() == null);
    return Phrases.joined(
        "; ",
        "%s in %s"
            .formatted(
                open == 0 ? "No open regression" : Quantities.count(open, "open regression"),
                Quantities.count(judged, "benchmark")),
        fresh == 0 ? null : fresh + " new",
        undecided == 0 ? null : "the next runs must decide on " + undecided,
        undecided == 0 && outcome == Outcome.INCONCLUSIVE && !history.latest().isEmpty()
            ? "the latest run is inconclusive"
            : null,
        rest == 0 ? null : rest + " more " + Terms.cell(Terms.INCONCLUSIVE));
  }

  private long count(Predicate<Series> which) {
    return history.series().stream()
        .filter(it -> !it.removed())
        .filter(which)
        .map(it -> Arrays.asList(it.baseline(), it.profileHash(), it.point())) // on any CPU
        .distinct()
        .count();
  }

  private static boolean isJudged(Series series) {
    return series.openSince() != null
        || (series.failure() == null && series.sessions().getLast().gate() != null);
  }

  private static boolean is(Series series, Standing.State verdict) {
    GateMark last = series.sessions().getLast().gate();
    return last != null && last.verdict() == verdict;
  }
}
