package org.ackmark.results.judge.baseline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.store.StoredRun;

/**
 * The series of one job on runners that differ in their CPU, but not in their disk. Each CPU has a
 * reference of its own, but a regression on one of them fails the job on all, and one acceptance
 * counts for all. Immutable.
 *
 * @param own the series of the run at hand
 * @param others those of the other CPUs
 */
public record CpuPool(JudgedSeries own, List<JudgedSeries> others) {
  public CpuPool {
    others = List.copyOf(others);
  }

  /** Judges a series, and those among {@code all} that belong to its pool. */
  public static CpuPool of(
      Baseline own, List<Baseline> all, Margins margins, AcceptCommand command) {
    List<Baseline> pool = new ArrayList<>(List.of(own));
    all.stream()
        .filter(it -> it.name().equals(own.name()) && !RunSeries.hasEnded(it, all))
        .filter(it -> Succession.of(own.runs().getLast(), it).isOtherCpuOfPool())
        .forEach(pool::add);
    List<JudgedSeries> judged =
        pool.stream()
            .map(it -> new JudgedSeries(withSharedAcceptances(it, pool), margins, command))
            .toList();
    return new CpuPool(judged.getFirst(), judged.subList(1, judged.size()));
  }

  /** Accepts a series' next run wherever a run of another CPU was accepted. */
  private static Baseline withSharedAcceptances(Baseline series, List<Baseline> pool) {
    List<Acceptance> accepted = new ArrayList<>(series.accepted());
    for (Baseline other : pool) {
      for (Acceptance each : shared(other)) {
        StoredRun run = other.runs().get(each.run());
        int next = series.runsUpTo(run.run().startedAt());
        boolean isOwn = series.runs().stream().anyMatch(it -> it.path().equals(run.path()));
        if (!isOwn && next > 0 && next < series.runs().size()) {
          accepted.add(new Acceptance(next, each.benchmarks()));
        }
      }
    }
    accepted.sort(Comparator.comparingInt(Acceptance::run));
    return series.withAccepted(accepted);
  }

  private static List<Acceptance> shared(Baseline series) {
    return series.accepted().stream()
        .filter(it -> AcceptedFile.isForAllCpus(series.runs().get(it.run()).path()))
        .toList();
  }

  /** Returns whether a benchmark was accepted or fixed on another CPU since a series' last run. */
  public boolean isSettled(JudgedSeries member, Point point) {
    Instant last = member.series().last();
    return Stream.concat(Stream.of(own), others.stream())
        .anyMatch(it -> wasAccepted(it.series(), point, last) || hasRecovered(it, point, last));
  }

  private static boolean wasAccepted(Baseline series, Point point, Instant after) {
    return shared(series).stream()
        .anyMatch(it -> it.covers(point) && it.run() >= series.runsUpTo(after));
  }

  private static boolean hasRecovered(JudgedSeries judged, Point point, Instant after) {
    int first = Math.max(1, judged.series().runsUpTo(after));
    IntFunction<Optional<Standing>> standings = judged.replay().standings(point);
    return IntStream.range(first, judged.series().runs().size())
        .anyMatch(run ->
            standings.apply(run - 1).filter(it -> it.state().isOpen()).isPresent()
                && standings.apply(run).filter(it -> it.state().isUsual()).isPresent());
  }

  /** Returns the open regressions of the other CPUs, in a comparison for each that has any. */
  List<Comparison> openElsewhere() {
    return others.stream()
        .flatMap(other ->
            other.result().comparisons().stream()
                .map(it -> it.with().effects(open(other, it)).notes(List.of()).build()))
        .filter(it -> !it.effects().isEmpty())
        .toList();
  }

  private List<Effect> open(JudgedSeries other, Comparison latest) {
    Set<Point> measured =
        own.series().runs().getLast().observations().stream()
            .map(Observation::point)
            .collect(Collectors.toSet());
    StoredRun run = other.series().runs().getLast();
    String where =
        "still open on %s, measured on %s; "
            .formatted(run.environment().cpu().model(), RunLabel.day(run.run()));
    return latest.judged().stream()
        .filter(it -> it.outcome() == Outcome.REGRESSED && measured.contains(it.point()))
        .filter(it -> !isSettled(other, it.point()))
        .map(it -> it.with().newFailure(false).note(where + it.note()).build())
        .toList();
  }
}
