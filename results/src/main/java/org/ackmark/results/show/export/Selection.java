package org.ackmark.results.show.export;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.StoredRun;

/**
 * Selects the measurements to export from a benchmark run. A measurement is selected if it belongs
 * to the chosen build and has at least one exportable metric. Unreliable measurements are excluded
 * by default, because other tools cannot flag them. Immutable.
 *
 * @param leftOut the number of that build's measurements that were excluded, by reason
 */
public record Selection(List<Observation> observations, Map<String, Integer> leftOut) {
  private static final String WITHOUT_METRIC = "without a metric";

  public Selection {
    observations = List.copyOf(observations);
    leftOut = Map.copyOf(leftOut);
  }

  /**
   * Returns the names of the arms, in the order of their first observation; empty if there are
   * none.
   */
  public static List<String> arms(List<Observation> all) {
    return all.stream().map(Observation::arm).filter(Objects::nonNull).distinct().toList();
  }

  /**
   * Returns the measurements of a run from which its table has its rates. They are its
   * observations, unless a row has dropped, is unchecked, or has the rate of its sustained runs. A
   * row with a fault keeps its whole windows, whose metrics have the rate of each phase.
   */
  public static List<Observation> behindTable(StoredRun run) {
    List<Observation> all = new ArrayList<>(run.observations());
    for (Tradeoff row :
        Tradeoffs.allRows(Tradeoffs.ofRates(run.observations(), LossEvidence.NONE, run.path()))) {
      Predicate<Observation> ofRow =
          it -> it.point().equals(row.point()) && Objects.equals(it.arm(), row.arm());
      List<Observation> samples =
          row.samples().stream()
              .map(it ->
                  row.unchecked() && it.status() == Status.OK ? it.disturbed("may not last") : it)
              .toList();
      if (row.healthy() == null && !all.stream().filter(ofRow).toList().equals(samples)) {
        all.removeIf(ofRow);
        all.addAll(samples);
      }
    }
    return all;
  }

  /**
   * Selects from a run.
   *
   * @param arm the arm; null for a run without arms
   * @param includeUnreliable whether to include observations that were disturbed or missed their
   *     rate
   */
  public static Selection of(List<Observation> all, String arm, boolean includeUnreliable) {
    List<Observation> fit = new ArrayList<>();
    Map<String, Integer> leftOut = new TreeMap<>();
    for (Observation observation : all) {
      if (Objects.equals(observation.arm(), arm)) {
        String flaw = flaw(observation, includeUnreliable);
        if (flaw == null) {
          fit.add(observation);
        } else {
          leftOut.merge(flaw, 1, Integer::sum);
        }
      }
    }
    return new Selection(fit, leftOut);
  }

  /** Returns text such as {@code 2 disturbed, 1 failed}; empty if nothing was left out. */
  public String leftOutText() {
    StringJoiner text = new StringJoiner(", ");
    new TreeMap<>(leftOut).forEach((flaw, count) -> text.add(count + " " + flaw));
    return text.toString();
  }

  public boolean leftOutUnreliable() {
    return leftOut.containsKey(Status.DISTURBED.label())
        || leftOut.containsKey(Status.MISSED.label());
  }

  private static String flaw(Observation observation, boolean includeUnreliable) {
    Status status = observation.status();
    boolean unreliable = status == Status.DISTURBED || status == Status.MISSED;
    if (status != Status.OK && !(unreliable && includeUnreliable)) {
      return status.label();
    }
    return Headline.of(observation).isPresent() ? null : WITHOUT_METRIC;
  }
}
