package org.ackmark.bench.session;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Replication;

/**
 * Detects outside interference in a benchmark run. A measurement is marked as unreliable
 * ("disturbed") if its disk or CPU conditions were outliers within the run. A disk that is busy
 * throughout the run affects all measurements equally, so it causes no measurement to be marked.
 *
 * <p>An outlier lies more than three interquartile ranges outside the quartiles. It must also
 * differ from the run's median by a minimum amount:
 *
 * <ul>
 *   <li>30 % for the disk latency just before or after the measurement, which is compared on a
 *       logarithmic scale;
 *   <li>5 percentage points for the share of CPU time that the benchmark lost to the hypervisor or
 *       a quota, unless that recurs in its row: pauses that a row provokes are its cost;
 *   <li>20 percentage points for syncs by other processes, expressed as a percentage of the log's
 *       own syncs.
 * </ul>
 *
 * <p>A quantity is checked only if the run has at least 8 samples of it. Competition for the CPU
 * has a fixed limit instead, because it slows some logs far more than others. So has a stall during
 * free page reporting. Immutable.
 */
public final class UsualConditions {
  /** The longest call to the disk, if the kernel reported memory that the log did not free. */
  public static final String PAGE_REPORT_STALL = "pageReportStallNs";

  /** A report of a few MiB is no longer than a slow sync. */
  public static final long MIN_REPORT_STALL_NS = 20_000_000;

  private static final int MIN_VALUES = 8;
  private static final int FAR_OUT = 3; // Tukey's outer fence
  private static final double MIN_FOREIGN_SYNCS = 20; // for 100 of its own

  /** Less may be one of the row's own pauses, which only a few short windows catch. */
  private static final long MIN_LOST_NS = 100_000_000;

  private final Range disk; // logarithms of nanoseconds
  private final Range lostCpu; // percent
  private final Map<Point, Long> pausedWindows;
  private final ForeignSyncs foreignSyncs;
  private final Range foreign; // syncs for 100 of the log

  private UsualConditions(List<Observation> all) {
    disk =
        Range.of(
            all.stream().flatMap(it -> diskNs(it.conditions())).map(Math::log),
            Math.log(1 + Disturbance.MAX_PERCENT / 100.0));
    lostCpu =
        Range.of(
            all.stream().map(it -> it.conditions().lostCpuPercent()), CpuLoss.SMALL_LOST_PERCENT);
    pausedWindows =
        all.stream()
            .filter(each -> lostPercent(each) > CpuLoss.SMALL_LOST_PERCENT)
            .collect(Collectors.groupingBy(Observation::point, Collectors.counting()));
    foreignSyncs = ForeignSyncs.of(all);
    foreign = Range.of(all.stream().map(foreignSyncs::percent), MIN_FOREIGN_SYNCS);
  }

  private record Range(double min, double max) {
    static Range of(Stream<Double> values, double minDistance) {
      double[] all = values.filter(Objects::nonNull).mapToDouble(Double::doubleValue).toArray();
      if (all.length < MIN_VALUES) {
        return new Range(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
      }
      Quartiles quartiles = Quartiles.of(all);
      double far = FAR_OUT * (quartiles.upper() - quartiles.lower());
      return new Range(
          Math.min(quartiles.lower() - far, quartiles.median() - minDistance),
          Math.max(quartiles.upper() + far, quartiles.median() + minDistance));
    }

    boolean holds(double value) {
      return value >= min && value <= max;
    }
  }

  public static UsualConditions of(List<Observation> observations) {
    return new UsualConditions(observations);
  }

  private static double lostPercent(Observation observation) {
    return Objects.requireNonNullElse(observation.conditions().lostCpuPercent(), 0.0);
  }

  private static Stream<Long> diskNs(Conditions conditions) {
    return Stream.of(conditions.diskBeforeP50Ns(), conditions.diskAfterP50Ns())
        .filter(Objects::nonNull);
  }

  /**
   * Returns the observations, and marks those that ran as intended but under unusual conditions.
   */
  public static List<Observation> marked(List<Observation> observations) {
    UsualConditions usual = of(observations);
    return observations.stream().map(usual::marked).toList();
  }

  /** Returns the observation, marked if it ran as intended but under unusual conditions. */
  public Observation marked(Observation observation) {
    String reason = observation.comparable() ? reason(observation) : null;
    return reason == null ? observation : observation.disturbed(reason);
  }

  /**
   * Returns a load test, which is disturbed also if it missed its rate under unusual conditions.
   */
  public RateTrial trial(Observation load) {
    String reason = beyondAnyCpu(load) ? outlier(load) : reason(load);
    return new RateTrial(marked(load), reason != null);
  }

  /**
   * Returns whether other processes took the CPU, but far too little to explain the missed rate.
   */
  private static boolean beyondAnyCpu(Observation load) {
    double leftShare = 1 - Metric.CPU_COMPETITION_PERCENT.of(load).orElse(0) / 100;
    return CpuLoss.competition(load).isPresent()
        && RateTrial.OVERLOAD_FACTOR * Metric.ACHIEVED_PER_SECOND.of(load).orElse(0)
            < leftShare * Metric.OFFERED_PER_SECOND.of(load).orElse(0);
  }

  /** Describes in a sentence what was unusual; null if nothing was. */
  public String reason(Observation observation) {
    Optional<String> competition = CpuLoss.competition(observation);
    if (competition.isPresent() && observation.arm() == null) { // arms share it alike
      return competition.get();
    }
    double stallNs = observation.metrics().getOrDefault(PAGE_REPORT_STALL, 0.0);
    if (stallNs >= MIN_REPORT_STALL_NS) {
      return "the disk stalled for %s while the kernel returned freed memory to its hypervisor"
          .formatted(Quantities.time(stallNs));
    }
    return outlier(observation);
  }

  /** Like {@link #reason}, but disregards competition for the CPU, and reports of freed memory. */
  public String outlier(Observation observation) {
    Conditions conditions = observation.conditions();
    if (!diskNs(conditions).allMatch(ns -> disk.holds(Math.log(ns)))) {
      return String.format(
          Locale.ROOT,
          "the disk did %,.0f syncs/s before the measurement and %,.0f after; %,.0f to %,.0f is"
              + " typical in this run",
          1e9 / conditions.diskBeforeP50Ns(),
          1e9 / conditions.diskAfterP50Ns(),
          1e9 / Math.exp(disk.max),
          1e9 / Math.exp(disk.min));
    }
    double lost = lostPercent(observation);
    if (lost > lostCpu.max
        && lost / 100 * observation.durationNs() >= MIN_LOST_NS
        && pausedWindows.getOrDefault(observation.point(), 0L) < 2) {
      return String.format(
          Locale.ROOT,
          "%s withheld %.0f %% of the requested CPU time; up to %.0f %% is typical in this run",
          CpuLoss.withheldBy(observation),
          lost,
          lostCpu.max);
    }
    Double others = foreignSyncs.percent(observation);
    if (others != null && others > foreign.max) {
      return String.format(
          Locale.ROOT,
          "other processes used the disk: %,.0f syncs per 100 log syncs; up to %,.0f is typical in"
              + " this run",
          others,
          foreign.max);
    }
    return null;
  }

  /**
   * Estimates how many syncs of other processes a disk did during an observation. The disk counts
   * the flushes of all processes, and the log counts its own syncs. One sync of the log causes one
   * flush, or more if the file system also writes metadata; the observation of a variant with the
   * fewest flushes shows how many. So a variant with a single observation yields 0, and writers
   * that never sync are not counted.
   */
  private record ForeignSyncs(Map<Log, Double> ownFlushesPerSync) {
    /** Replicas on one disk share flushes, so they need fewer than the same variant alone. */
    private record Log(String variant, Optional<Replication> replication) {
      static Log of(Point point) {
        return new Log(point.variant(), Replication.of(point));
      }
    }

    static ForeignSyncs of(List<Observation> observations) {
      Map<Log, Double> min = new HashMap<>();
      for (Observation each : observations) {
        Double flushes = each.cost().deviceFlushesPerSync();
        if (flushes != null) { // fewer than one: several syncs at once have shared it
          min.merge(Log.of(each.point()), Math.max(1, flushes), Math::min);
        }
      }
      return new ForeignSyncs(min);
    }

    /**
     * Returns the syncs of others for each 100 syncs of the log; null if acknowledgements wait for
     * no sync, or if the disk counts no flushes.
     */
    Double percent(Observation observation) {
      Double flushes = observation.cost().deviceFlushesPerSync();
      if (flushes == null || observation.point().guarantee() != Guarantee.POWER_LOSS) {
        return null;
      }
      double own = ownFlushesPerSync.get(Log.of(observation.point()));
      return 100 * Math.max(0, flushes - own);
    }
  }
}
