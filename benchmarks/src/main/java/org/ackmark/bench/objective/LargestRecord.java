package org.ackmark.bench.objective;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;

/** Says whether a load of mixed record sizes can show a bound on the maximum. Pure. */
public final class LargestRecord {
  private LargestRecord() {}

  /** Returns a gap if the largest of mixed sizes, which decides a maximum, was never drawn. */
  public static Optional<Gap> unsent(RateTrial trial, Slo slo) {
    Observation observation = trial.observation();
    List<Breakdown.OfSize> sent = observation.breakdown().sizes();
    boolean ofMax = slo.statistics().contains(Slo.Statistic.MAX);
    if (!ofMax || sent == null || sent.getLast().commits() > 0) {
      return Optional.empty();
    }
    String sizes = observation.point().recordSizes().orElseThrow();
    SizeMix mix = SizeMix.parse(sizes, SizeMix.OF_RECORDS);
    // If five are expected, 99 of 100 loads draw one.
    double seconds = 5 * mix.totalWeight() / mix.sizes().getLast().weight() / trial.ratePerSecond();
    String why =
        "no record of the largest size was sent, which needs a load of "
            + (long) Math.ceil(seconds)
            + " s";
    return Optional.of(new Gap(why, "increase --time"));
  }
}
