package org.ackmark.results.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Fault;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;

/**
 * Selects the quorum setting to recommend for the replicated log. A safer setting is preferred
 * unless a less safe setting is at least twice as fast. A smaller advantage could be noise, because
 * throughput varies by tens of percent between runs.
 */
public final class QuorumChoice {
  /** A setting that survives less must be this many times as fast to be taken. */
  private static final double MARGIN = 2;

  /** The variant that is taken unless a user asks for another. */
  private static final String USUAL_VARIANT = "group";

  private QuorumChoice() {}

  /**
   * Returns the settings that a run is about: the largest group without a fault, and of several
   * that with the most writers. It is empty if the run compares other things than quorums.
   */
  public static List<QuorumSetting> candidates(List<Observation> observations) {
    boolean onePoint = observations.stream().map(Observation::point).distinct().count() == 1;
    Comparator<Point> usualFirst =
        Comparator.comparingInt((Point point) -> point.params().values().size())
            .thenComparingInt(point -> -point.writers())
            .thenComparing(point -> !point.variant().equals(USUAL_VARIANT))
            .thenComparing(Point::toString);
    return QuorumSetting.groups(observations).stream()
        .filter(group -> Fault.of(group.getFirst().point()).isEmpty())
        .filter(group -> onePoint || group.size() > 1)
        .min(
            Comparator.comparingInt((List<QuorumSetting> group) -> -group.size())
                .thenComparing(group -> group.getFirst().point(), usualFirst))
        .orElse(List.of());
  }

  /**
   * Chooses among settings of one group that all meet a need. It takes the fewest replicas, but a
   * single one only if there is nothing else. Of those it takes the safest, unless one that does
   * less work is faster in every block and twice as fast in the median.
   *
   * @return empty if none has valid results
   */
  static Optional<QuorumSetting> among(List<QuorumSetting> settings) {
    List<QuorumSetting> valid = settings.stream().filter(it -> it.measured().valid()).toList();
    int replicas =
        valid.stream().mapToInt(it -> it.quorum().replicas()).filter(n -> n > 1).min().orElse(1);
    return valid.stream()
        .filter(it -> it.quorum().replicas() == replicas)
        .sorted(QuorumSetting.BY_SAFETY)
        .reduce((taken, next) -> isWorthIt(next, taken) ? next : taken);
  }

  private static boolean isWorthIt(QuorumSetting cheaper, QuorumSetting safer) {
    return cheaper.doesLessThan(safer)
        && cheaper.beats(safer)
        && cheaper.perSecond() >= MARGIN * safer.perSecond();
  }
}
