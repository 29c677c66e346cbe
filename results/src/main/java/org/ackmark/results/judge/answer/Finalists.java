package org.ackmark.results.judge.answer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Status;

/**
 * Decides which third-party logs are fast enough to be measured again in the later rounds of a
 * benchmark run. Under each load, logs are ranked by their best valid measurement, so one slow
 * measurement does not eliminate a log. Immutable.
 *
 * @param count the number of logs to select under each load; 0 selects all logs
 * @param foreign the labels of the third-party logs
 */
public record Finalists(int count, Set<String> foreign) {
  /** A log whose first observation was disturbed or failed gets another. */
  private static final int MAX_TRIALS = 2;

  /** Returns the subjects of a block that are still measured after these observations. */
  public <T> List<T> of(List<T> block, Function<T, Point> point, List<Observation> earlier) {
    Map<Point, List<Observation>> trials = Groups.by(earlier, Observation::point);
    return block.stream().filter(subject -> !isOut(point.apply(subject), trials)).toList();
  }

  /** Returns as many subjects of a later block as will advance, before it is known which. */
  public <T> List<T> expected(List<T> block, Function<T, Point> point) {
    Map<List<?>, Integer> seen = new HashMap<>();
    return block.stream()
        .filter(subject ->
            !competes(point.apply(subject))
                || seen.merge(field(point.apply(subject)), 1, Integer::sum) <= count)
        .toList();
  }

  private boolean competes(Point point) {
    return count > 0 && foreign.contains(point.variant());
  }

  private boolean isOut(Point point, Map<Point, List<Observation>> trials) {
    List<Observation> own = trials.getOrDefault(point, List.of());
    boolean tried = own.size() >= MAX_TRIALS || own.stream().anyMatch(o -> o.status() == Status.OK);
    if (!competes(point) || !tried) {
      return false;
    }
    long faster =
        trials.entrySet().stream()
            .filter(other -> competes(other.getKey()) && field(other.getKey()).equals(field(point)))
            .filter(other -> bestRate(other.getValue()) > bestRate(own))
            .count();
    return faster >= count;
  }

  /** Returns a key that is equal for logs that compete with each other. */
  private static List<?> field(Point point) {
    return List.of(
        point.benchmark(),
        point.guarantee(),
        point.writers(),
        point.threadKind(),
        point.recordBytes(),
        point.params());
  }

  private static double bestRate(List<Observation> trials) {
    return Throughput.byBlock(trials).values().stream().reduce(0.0, Math::max);
  }
}
