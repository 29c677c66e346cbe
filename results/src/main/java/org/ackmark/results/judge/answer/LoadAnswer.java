package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.judge.load.RateFate;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Terms;

/**
 * What an open-loop load has found, from nothing but its stored run. The exit code, the terminal
 * and the report all ask this class. Immutable.
 *
 * @param objectives one for each log if the load had an objective and was not interrupted
 */
public record LoadAnswer(
    LoadNames names, List<Objective> objectives, List<Observation> observations) {

  public static LoadAnswer of(Run run, List<Observation> observations) {
    return new LoadAnswer(
        LoadNames.of(run.profile(), observations),
        Objects.requireNonNullElse(run.objectives(), List.of()),
        observations);
  }

  /** Returns the measurements at a rate, without those that only compare background I/O. */
  public List<Observation> trials() {
    String place =
        names.profile().path(BackgroundPlace.PLACE).asString(BackgroundPlace.ALONE.label());
    return observations.stream()
        .filter(it -> it.point().offeredPerSecond() > 0)
        .filter(it -> BackgroundPlace.of(it.point()).label().equals(place))
        .toList();
  }

  /** Returns the sentences that every output begins with. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>(verdicts());
    LoadCurve.comparison(names, observations).ifPresent(sentences::add);
    return sentences;
  }

  /** Returns whether each objective was met, and why a missed rate decides nothing. */
  public List<String> verdicts() {
    List<String> sentences = new ArrayList<>(objectives.stream().map(Objective::sentence).toList());
    if (objectives.stream().noneMatch(it -> it.outcome() == Outcome.INCONCLUSIVE)) {
      sharedMiss().ifPresent(sentences::add);
    }
    return sentences;
  }

  /**
   * Returns whether every log meets the objective. It is inconclusive after a {@link #sharedMiss},
   * or if a log was not measured. Without an objective one measured log is enough, but the effect
   * of the background I/O must be clear.
   */
  public Outcome outcome(List<BackgroundComparison> background) {
    boolean allTried =
        names.slo().terms().isEmpty()
            ? !trials().isEmpty() && !BackgroundComparison.anyInconclusive(background)
            : !objectives.isEmpty()
                && observations.stream().allMatch(it -> RateTrial.ratePerSecond(it) > 0);
    Outcome ofRest = allTried && sharedMiss().isEmpty() ? Outcome.MET : Outcome.INCONCLUSIVE;
    return Outcome.ofAll(
        Stream.concat(Stream.of(ofRest), objectives.stream().map(Objective::outcome)));
  }

  /** Returns whether a log missed a given rate, for a reason other than sharing this machine. */
  public boolean missedGivenRate() {
    return givenRates().anyMatch(it -> it.fate(names.slo()) == RateFate.MISSED);
  }

  /** Says that a given rate was missed by replicas that share this machine; empty if none was. */
  public Optional<String> sharedMiss() {
    return givenRates()
        .flatMap(row ->
            row.sharedMiss(names.slo()).stream()
                .map(shared ->
                    "%s at %s/s: %s."
                        .formatted(
                            Terms.INCONCLUSIVE,
                            Quantities.number(row.rate()),
                            Sharing.excuse(shared))))
        .findFirst();
  }

  /** Every curve ends with a miss, so only those of given rates decide the answer. */
  private Stream<Row> givenRates() {
    return names.profile().path("ratesPerSecond").isEmpty()
        ? Stream.of()
        : Row.of(trials()).stream();
  }

  /**
   * Returns each log's times by record size at the highest rate that passed, or else the lowest.
   */
  public List<SizeLatencies> sizes() {
    List<Observation> mixed =
        trials().stream().filter(it -> it.breakdown().sizes() != null).toList();
    return Groups.by(Row.of(mixed), it -> it.point().withoutRate()).values().stream()
        .map(rows -> SizeLatencies.of(telling(rows).blocks()))
        .toList();
  }

  private Row telling(List<Row> rates) {
    List<Row> rising = rates.stream().sorted(Comparator.comparingLong(Row::rate)).toList();
    return rising.reversed().stream()
        .filter(it -> it.meets(names.slo()))
        .findFirst()
        .orElse(rising.getFirst());
  }
}
