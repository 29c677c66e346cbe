package org.ackmark.results.judge.summary;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Observation;

/**
 * The lowest and highest sync rate of the raw disk during a benchmark run. The rates come from
 * short disk tests (probes) that run before and after each measurement.
 *
 * @param minPerSecond sequential small synced writes per second in the slowest probe
 * @param maxPerSecond sequential small synced writes per second in the fastest probe
 */
public record DiskSpread(double minPerSecond, double maxPerSecond) {
  private static final MathContext DIGITS = new MathContext(2);

  /** Returns the range for a run; empty if the disk was probed fewer than two times. */
  public static Optional<DiskSpread> of(List<Observation> observations) {
    LongSummaryStatistics ns =
        observations.stream()
            .flatMap(DiskSpread::probes)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .summaryStatistics();
    return ns.getCount() < 2
        ? Optional.empty()
        : Optional.of(new DiskSpread(1e9 / ns.getMax(), 1e9 / ns.getMin()));
  }

  /** Runs before schema 1.2 were probed around their blocks only. */
  private static Stream<Long> probes(Observation observation) {
    Conditions own = observation.conditions();
    return own.diskBeforeP50Ns() != null
        ? Stream.of(own.diskBeforeP50Ns(), own.diskAfterP50Ns())
        : Stream.of(observation.probeBeforeP50Ns(), observation.probeAfterP50Ns());
  }

  public String sentence() {
    String min = rounded(minPerSecond);
    String max = rounded(maxPerSecond);
    return min.equals(max)
        ? "The raw disk sustained " + max + " syncs/s throughout the run."
        : "The raw disk varied between " + min + " and " + max + " syncs/s during the run.";
  }

  /** Rounds to two digits; more would suggest that the speed is stable. */
  private static String rounded(double perSecond) {
    double rounded = BigDecimal.valueOf(perSecond).round(DIGITS).doubleValue();
    return String.format(Locale.ROOT, rounded < 10 ? "%.1f" : "%,.0f", rounded);
  }
}
