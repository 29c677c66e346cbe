package org.ackmark.results.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Tiles;
import org.ackmark.results.report.svg.Tiles.Tile;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.text.Columns;

/**
 * Draws heat maps of p99 latency and commits per sync, by group commit delay and number of writers.
 */
final class SurfaceChart extends Chart<SurfaceChart.Surface> {
  private static final String DELAY = "groupDelayNs";

  /** An improvement by less than this factor counts as none. */
  private static final double SAME = 1.05;

  /** Points that differ only in delay and writers. */
  record Surface(String title, ThreadKind threadKind, List<PointResult> points) {
    List<Long> delays() {
      return points.stream().map(SurfaceChart::delayNs).distinct().sorted().toList();
    }

    List<Integer> writers() {
      return points.stream().map(point -> point.point().writers()).distinct().sorted().toList();
    }

    Tiles tiles(TileMetric metric) {
      return new Tiles(
          title + ": " + metric.title,
          "wait",
          threadKind.label().replace("platform", "writers"),
          delays().stream().map(SurfaceChart::delay).toList(),
          writers().stream().map(String::valueOf).toList(),
          (row, column) ->
              points.stream()
                  .filter(point -> delayNs(point) == delays().get(row))
                  .filter(point -> point.point().writers() == writers().get(column))
                  .findFirst()
                  .map(metric.value)
                  .map(metric::tile)
                  .orElse(null));
    }
  }

  private record Kind(String variant, Point withoutWriters, Parameters otherKnobs) {}

  /** A metric that is drawn as tiles. */
  record TileMetric(
      String title, Function<PointResult, Double> value, Function<Double, String> words) {
    Tile tile(double amount) {
      return new Tile(amount, words.apply(amount), title + " " + words.apply(amount));
    }
  }

  private static final List<TileMetric> METRICS =
      List.of(
          new TileMetric("p99 commit latency", PointResult::p99Ns, Quantities::time),
          new TileMetric("commits per sync", SurfaceChart::commitsPerSync, Quantities::times));

  SurfaceChart() {
    super(
        "surface",
        "Does a group commit delay help?",
        "Rows show how long a group commit waits for more commits. Columns show the number of"
            + " concurrent writes. A more intense colour means a higher value.");
  }

  private static long delayNs(PointResult point) {
    return (Long) point.all().getFirst().knobs().value(DELAY).orElseThrow();
  }

  private static String delay(long ns) {
    return ns == 0 ? "0" : Quantities.exactTime(ns);
  }

  private static Double commitsPerSync(PointResult point) {
    Double syncs = point.summary().cost().syncsPerCommit();
    return syncs == null || syncs == 0 ? null : Double.valueOf(1 / syncs);
  }

  @Override
  public List<Surface> panels(RunView run) {
    List<PointResult> delayed =
        run.withoutFaults().stream()
            .filter(point -> !point.offered() && point.summary().measured())
            .filter(p -> p.all().getFirst().knobs().value(DELAY).orElse("") instanceof Long)
            .sorted(
                Comparator.comparingLong(SurfaceChart::delayNs)
                    .thenComparingInt(point -> point.point().writers()))
            .toList();
    return Groups.by(delayed, point -> kind(run, point)).entrySet().stream()
        .map(e ->
            new Surface(e.getKey().variant, e.getKey().withoutWriters.threadKind(), e.getValue()))
        .filter(surface -> surface.delays().size() > 1)
        .toList();
  }

  private static Kind kind(RunView run, PointResult measured) {
    Point p = measured.point();
    String variant = run.variantOf(p.variant());
    Point alike =
        new Point(
            p.benchmark(), variant, p.guarantee(), 1, p.threadKind(), p.recordBytes(), p.params());
    return new Kind(variant, alike, measured.all().getFirst().knobs().without(List.of(DELAY)));
  }

  @Override
  public String message(List<Surface> surfaces) {
    Surface surface = surfaces.getFirst();
    int writers = surface.writers().getLast();
    List<PointResult> known =
        surface.points.stream().filter(point -> point.point().writers() == writers).toList();
    String load = Words.loadInFull(known.getFirst().point());
    if (known.size() < 2 || known.stream().anyMatch(p -> p.p99Ns() == null || p.unreliable())) {
      return "With %s, some group commit delays have no reliable p99 measurement".formatted(load);
    }
    PointResult best = known.stream().min(Comparator.comparing(PointResult::p99Ns)).orElseThrow();
    PointResult shortest = known.getFirst();
    String shortestDelay = delay(delayNs(shortest));
    return best.equals(shortest) || best.p99Ns() * SAME > shortest.p99Ns()
        ? "A longer delay does not help: with %s, none of the longer delays gives %s a lower p99 than a delay of %s (%s)"
            .formatted(load, surface.title, shortestDelay, Quantities.time(shortest.p99Ns()))
        : "With %s, a delay of %s reduces the p99 latency of %s from %s to %s"
            .formatted(
                load,
                delay(delayNs(best)),
                surface.title,
                Quantities.time(shortest.p99Ns()),
                Quantities.time(best.p99Ns()));
  }

  @Override
  public Columns<PointResult> numbers(Surface surface) {
    return Columns.of(surface.points)
        .text("variant", _ -> surface.title)
        .number("longest wait", point -> delay(delayNs(point)))
        .text("load", point -> Words.load(point.point()))
        .number("p99", point -> Quantities.time(point.p99Ns()))
        .number(
            "commits per sync",
            point ->
                commitsPerSync(point) == null
                    ? Quantities.NONE
                    : Quantities.times(commitsPerSync(point)));
  }

  @Override
  public void draw(List<Surface> surfaces, List<Surface> ofAllRuns, Canvas canvas) {
    List<PointResult> all = ofAllRuns.stream().flatMap(s -> s.points.stream()).toList();
    for (Surface surface : surfaces) {
      canvas.panels(
          2,
          METRICS,
          metric -> surface.tiles(metric).height(),
          (metric, place) -> {
            LogScale scale = LogScale.around(all.stream().map(metric.value));
            surface.tiles(metric).draw(canvas, place, scale);
          });
    }
  }
}
