package org.ackmark.results.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.summary.Work;

/**
 * A log configuration that could be recommended to the user, with its benchmark measurements.
 * Immutable.
 */
public record CandidateLog(Summary summary, List<Observation> all) {
  /** Logs whose throughput differs by less than this factor count as equally fast. */
  private static final double SAME = 1.05;

  private static final String COMMITS = "commit";

  public CandidateLog {
    all = List.copyOf(all);
  }

  /** Returns the competing logs: the unreplicated points of the work that has the most points. */
  public static List<CandidateLog> of(List<Observation> observations) {
    List<Observation> competing =
        observations.stream()
            .filter(observation -> observation.point().benchmark().equals(COMMITS))
            .filter(observation -> observation.status() != Status.SKIPPED)
            .filter(observation -> BackgroundPlace.of(observation.point()) == BackgroundPlace.ALONE)
            .filter(observation -> Replication.of(observation.point()).isEmpty())
            .toList();
    List<CandidateLog> contenders =
        Groups.by(competing, Observation::point).values().stream()
            .map(all -> new CandidateLog(Summary.of(all).getFirst(), all))
            .toList();
    return Groups.by(contenders, contender -> Work.of(contender.summary)).values().stream()
        .reduce((largest, next) -> next.size() > largest.size() ? next : largest)
        .orElse(List.of());
  }

  String variant() {
    return summary.point().variant();
  }

  Guarantee guarantee() {
    return summary.point().guarantee();
  }

  LoadLevel load() {
    return new LoadLevel(summary.point().writers(), summary.point().threadKind());
  }

  /** Returns whether its results are valid: no block failed, and all used blocks are valid. */
  public boolean valid() {
    return Throughput.of(summary) != null && summary.trusted();
  }

  /** Returns its median throughput over its blocks, which must have been measured. */
  public double perSecond() {
    return Objects.requireNonNull(Throughput.of(summary));
  }

  /** Returns whether it is clearly faster: its slowest block beats the other's fastest. */
  public boolean leads(CandidateLog other) {
    return perSecond() >= SAME * other.perSecond()
        && rates().min().orElse(0) > other.rates().max().orElse(Double.MAX_VALUE);
  }

  public boolean once() {
    return summary.used() == 1;
  }

  /** Returns its throughput in each used block. */
  public DoubleStream rates() {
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

    /** Describes the load. The thread kind is named only if it is needed to avoid ambiguity. */
    String among(List<CandidateLog> contenders) {
      boolean alone =
          contenders.stream()
              .map(CandidateLog::load)
              .noneMatch(other -> other.writers == writers && other.kind != kind);
      String count = Quantities.count(writers, "writer");
      return alone ? count : count + " (" + kind.label() + ")";
    }
  }
}
