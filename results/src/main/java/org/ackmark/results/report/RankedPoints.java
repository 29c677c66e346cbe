package org.ackmark.results.report;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.StoreRace;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.summary.Work;

/**
 * The benchmark results for one workload, grouped by durability guarantee and ranked by throughput.
 *
 * @param points the results, ordered by guarantee (strongest first), then by load, then by speed.
 *     Logs that violated their guarantee come last in their group
 */
public record RankedPoints(Work work, List<PointResult> points, RunView run) {
  /** From this ratio on, "times as fast" reads better than a percentage. */
  private static final double TIMES = 2;

  /**
   * Returns one ranking for each workload. Points with an offered rate or a fault are not ranked,
   * nor the reopening of a store.
   */
  public static List<RankedPoints> of(RunView view) {
    List<PointResult> points =
        view.withoutFaults().stream()
            .filter(p -> !p.offered())
            .filter(p -> !p.summary().metrics().containsKey(StoreRace.REOPEN_NS))
            .toList();
    return Groups.by(points, point -> Work.of(point.summary())).entrySet().stream()
        .map(entry -> new RankedPoints(entry.getKey(), ranked(entry.getValue(), view), view))
        .filter(ranking -> !ranking.points.isEmpty())
        .toList();
  }

  private static List<PointResult> ranked(List<PointResult> points, RunView run) {
    return points.stream()
        .filter(point -> point.summary().measured())
        .sorted(
            Comparator.comparing((PointResult m) -> m.guarantee(), Comparator.reverseOrder())
                .thenComparing(run::struckOut)
                .thenComparing(PointResult::summary, Summary.ORDER))
        .toList();
  }

  /** Returns the points of each guarantee, strongest first. */
  SequencedMap<Guarantee, List<PointResult>> byGuarantee() {
    return Groups.by(points, PointResult::guarantee);
  }

  /** Returns one sentence that compares the fastest and the slowest of the same guarantee. */
  public String message() {
    return byGuarantee().values().stream()
        .map(all -> rivals(all.stream().filter(this::counts).toList()))
        .filter(rivals -> rivals.size() > 1)
        .findFirst()
        .map(RankedPoints::contest)
        .orElseGet(this::alone);
  }

  private boolean counts(PointResult measured) {
    return measured.contender().valid() && !run.struckOut(measured);
  }

  /** Returns the points of the first arm under the highest load that several of them share. */
  private static List<PointResult> rivals(List<PointResult> points) {
    String arm = points.isEmpty() ? null : points.getFirst().summary().arm();
    List<PointResult> alike =
        points.stream().filter(p -> Objects.equals(p.summary().arm(), arm)).toList();
    return Groups.by(alike, point -> Words.load(point.point())).values().stream()
        .filter(rivals -> rivals.size() > 1)
        .reduce((_, later) -> later)
        .orElse(List.of());
  }

  private static String contest(List<PointResult> rivals) {
    Comparator<PointResult> byRate =
        Comparator.comparingDouble(point -> Throughput.of(point.summary()));
    PointResult fastest = rivals.stream().max(byRate).orElseThrow();
    PointResult slowest = rivals.stream().min(byRate).orElseThrow();
    String load = Words.loadInFull(fastest.point());
    if (!fastest.contender().leads(slowest.contender())) {
      return "With %s, %s and %s differ only within measurement noise, at the same guarantee"
          .formatted(load, fastest.name(), slowest.name());
    }
    boolean once = Stream.of(fastest, slowest).anyMatch(point -> point.contender().once());
    return "With %s, %s %s %s %s, at the same guarantee%s"
        .formatted(
            load,
            fastest.name(),
            does(fastest),
            faster(Throughput.of(fastest.summary()) / Throughput.of(slowest.summary())),
            slowest.name(),
            once ? ", based on a single measurement" : "");
  }

  private static String does(PointResult measured) {
    return Throughput.ofReads(measured.summary()) ? "reads" : "commits";
  }

  private static String faster(double ratio) {
    return ratio >= TIMES
        ? Quantities.times(ratio) + " times as fast as"
        : Math.round(100 * (ratio - 1)) + " % faster than";
  }

  private String alone() {
    return points.stream()
        .filter(this::counts)
        .findFirst()
        .map(first ->
            "%s %s %s times a second with %s and survives %s"
                .formatted(
                    first.name(),
                    does(first),
                    Quantities.rate(Throughput.of(first.summary())),
                    Words.loadInFull(first.point()),
                    Words.survived(first.guarantee())))
        .orElse("None of these throughput measurements is reliable");
  }
}
