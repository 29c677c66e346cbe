package org.ackmark.results.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RankSum;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.summary.Work;

/**
 * A log configuration that could be recommended to the user, with its benchmark measurements.
 * Immutable.
 */
public record CandidateLog(Summary summary, List<Observation> all) {

  /** Two runs of one machine often differ by this factor. */
  private static final double SAME = 1.05;

  private static final double CONFIDENCE = 0.95;
  private static final String COMMITS = "commit";

  public CandidateLog {
    all = List.copyOf(all);
  }

  /** Returns the competing logs: the unreplicated points of the work that has the most points. */
  public static List<CandidateLog> of(List<Observation> observations) {
    return of(observations, COMMITS);
  }

  /** Like {@link #of(List)}, but takes the puts of a run that has no bare commits. */
  public static List<CandidateLog> ofCommitsOrPuts(List<Observation> observations) {
    List<CandidateLog> logs = of(observations);
    return logs.isEmpty() ? of(observations, "store-put") : logs;
  }

  private static List<CandidateLog> of(List<Observation> observations, String benchmark) {
    List<Observation> competing =
        observations.stream()
            .filter(observation -> observation.point().benchmark().equals(benchmark))
            .filter(observation -> observation.status() != Status.SKIPPED)
            .filter(observation -> BackgroundPlace.of(observation.point()) == BackgroundPlace.ALONE)
            .filter(observation -> Replication.of(observation.point()).isEmpty())
            .toList();

    return Groups.by(byPoint(competing), log -> Work.of(log.summary)).values().stream()
        .reduce((largest, next) -> next.size() > largest.size() ? next : largest)
        .orElse(List.of());
  }

  /** Returns one log for each point of the observations. */
  public static List<CandidateLog> byPoint(List<Observation> observations) {
    return Groups.by(observations, Observation::point).values().stream()
        .map(all -> new CandidateLog(Summary.of(all).getFirst(), all))
        .toList();
  }

  public Point point() {
    return summary.point();
  }

  Optional<String> knob(String name) {
    return all.getFirst().knobs().value(name).map(String::valueOf);
  }

  String variant() {
    return point().variant();
  }

  Guarantee guarantee() {
    return point().guarantee();
  }

  LoadLevel load() {
    return new LoadLevel(point().writers(), point().threadKind());
  }

  /** Returns whether its results are valid: no block failed, and all used blocks are valid. */
  public boolean valid() {
    return Throughput.of(summary) != null && summary.trusted();
  }

  /** Returns its median throughput over its blocks, which must have been measured. */
  public double perSecond() {
    return Objects.requireNonNull(Throughput.of(summary));
  }

  /** Returns whether the interval of its ratio to a log of the same run lies above 1. */
  public boolean leads(CandidateLog other) {
    return Throughput.ratio(all, other.all).filter(PairedRatio::above).isPresent();
  }

  /** Like {@link #leads}, for a log of another run, whose blocks can't be paired with these. */
  public boolean leadsUnpaired(CandidateLog other) {
    Interval shift =
        RankSum.shiftInterval(
            other.rates().map(Math::log).toArray(), rates().map(Math::log).toArray(), CONFIDENCE);
    // Too few blocks for an interval: their ranges must lie apart.
    return perSecond() >= SAME * other.perSecond()
        && (shift.bounded()
            ? shift.low() > 0
            : rates().min().orElseThrow() > other.rates().max().orElseThrow());
  }

  /** Returns whether repeated measurements show that one of the two is faster. */
  boolean toldApartFrom(CandidateLog other) {
    return !once() && !other.once() && other.valid() && (leads(other) || other.leads(this));
  }

  public boolean once() {
    return summary.used() == 1;
  }

  /** Returns its throughput in each used block. */
  public DoubleStream rates() {
    return rates(all);
  }

  static DoubleStream rates(List<Observation> all) {
    return Summary.used(all).stream()
        .map(Throughput::of)
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue);
  }

  /** The number of concurrent writers and how they wait. Immutable. */
  record LoadLevel(int writers, ThreadKind kind) implements Comparable<LoadLevel> {
    private static final Comparator<LoadLevel> ORDER =
        Comparator.comparingInt(LoadLevel::writers).thenComparing(LoadLevel::kind);

    @Override
    public int compareTo(LoadLevel other) {
      return ORDER.compare(this, other);
    }
  }
}
