package org.ackmark.results.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.text.Columns;

/**
 * Charts commit latency against the data loss measured in crash tests, with one row per log
 * variant.
 */
final class LossChart extends Chart<LossChart.Data> {
  enum Kind {
    NOTHING("loses no acknowledged commits"),
    BOUNDED("may lose commits, up to a set limit"),
    UNBOUNDED("may lose all unsynced commits"),
    BROKEN("disqualified: violates its guarantee");

    final String words;

    Kind(String words) {
      this.words = words;
    }

    static Kind of(CrashRow loss) {
      return switch (loss.verdict()) {
        case BROKEN -> BROKEN;
        case KEPT -> loss.log().window().isLimited() ? BOUNDED : NOTHING;
        default -> UNBOUNDED;
      };
    }
  }

  /** A log with its costs by load and its most relevant crash result. */
  record Row(String name, List<PointResult> costs, CrashRow loss) {
    Kind kind() {
      return Kind.of(loss);
    }

    String lost() {
      return kind() == Kind.BROKEN ? loss.reason() : LossLabels.lost(loss);
    }

    double p99Ns(String load) {
      return under(load).orElseThrow().p99Ns();
    }

    Optional<PointResult> under(String load) {
      return costs.stream().filter(cost -> Words.loadInFull(cost.point()).equals(load)).findFirst();
    }
  }

  /**
   * The data of the chart.
   *
   * @param loads the loads, lowest first
   * @param rows the logs, by smallest loss and then fastest first
   */
  record Data(
      List<String> loads,
      List<Row> rows,
      List<String> unknown,
      List<String> untimed,
      String source) {
    List<Row> of(Kind kind) {
      return rows.stream().filter(row -> row.kind() == kind).toList();
    }

    List<String> ends() {
      return loads.size() < 2 ? loads : List.of(loads.getFirst(), loads.getLast());
    }

    /** Returns the load under which durability costs the most. */
    String widestContrast() {
      return loads.stream().max(Comparator.comparingDouble(this::contrast)).orElseThrow();
    }

    private double contrast(String load) {
      double[] prices =
          Stream.of(Kind.NOTHING, Kind.BOUNDED, Kind.UNBOUNDED)
              .flatMap(kind -> best(kind, load).stream())
              .mapToDouble(row -> row.p99Ns(load))
              .toArray();
      return prices.length == 0 ? 0 : prices[0] / prices[prices.length - 1];
    }

    /** Returns the fastest log of that kind under that load, among those with reliable results. */
    Optional<Row> best(Kind kind, String load) {
      return of(kind).stream()
          .filter(row -> row.under(load).filter(cost -> !cost.unreliable()).isPresent())
          .min(Comparator.comparingDouble(row -> row.p99Ns(load)));
    }
  }

  LossChart() {
    super(
        "loss",
        "Commit latency and data loss",
        "Each row is one log variant. The left side shows its p99 commit latency, and the right"
            + " side shows its worst data loss in the power-loss tests. Loss is measured as the"
            + " time span of the lost commits. A vertical line marks the most that the variant is"
            + " allowed to lose, and an arrow means that there is no limit. The lowest latency in"
            + " each group is bold. Hollow marks are unreliable measurements.");
  }

  @Override
  public List<Data> panels(RunView run) {
    var groups = SharedLoad.groups(run.ofAllSingleLogs());
    groups.keySet().removeIf(load -> !load.work().equals(groups.firstEntry().getKey().work()));
    List<PointResult> points = groups.values().stream().flatMap(List::stream).toList();
    Map<Boolean, List<String>> names =
        points.stream()
            .map(point -> point.point().variant())
            .distinct()
            .collect(Collectors.partitioningBy(name -> run.losses().of(name).isPresent()));
    List<Row> rows =
        names.get(true).stream()
            .map(name -> new Row(name, costs(name, points), run.losses().of(name).orElseThrow()))
            .filter(row -> !row.costs.isEmpty())
            .sorted(
                Comparator.comparing(Row::kind)
                    .thenComparingDouble(row -> row.costs.getLast().p99Ns()))
            .toList();
    List<String> untimed =
        names.get(true).stream().filter(name -> costs(name, points).isEmpty()).toList();
    return rows.isEmpty()
        ? List.of()
        : List.of(
            new Data(
                groups.keySet().stream().map(SharedLoad::loadInFull).toList(),
                rows,
                names.get(false),
                untimed,
                source(run, rows)));
  }

  private static List<PointResult> costs(String name, List<PointResult> points) {
    return points.stream()
        .filter(point -> point.point().variant().equals(name))
        .filter(point -> point.perSecond() != null && point.p99Ns() != null)
        .toList();
  }

  private static String source(RunView run, List<Row> rows) {
    String kernels =
        run.losses().results().stream()
            .map(CrashResult::kernel)
            .distinct()
            .collect(Collectors.joining(", "));
    return "Data loss was measured on %s (%s), with at least %s and %s per variant."
        .formatted(
            rows.stream().map(LossChart::disk).distinct().collect(Collectors.joining(", ")),
            kernels,
            Quantities.count(min(rows, CrashOutcome::independentRuns), "recorded run"),
            Quantities.count(min(rows, CrashOutcome::statesDistinct), "crash state"));
  }

  private static String disk(Row row) {
    boolean simulated = row.loss.crashClass() == CrashClass.SIMULATED;
    return simulated ? "simulated disks" : row.loss.fileSystem();
  }

  private static long min(List<Row> rows, ToLongFunction<CrashOutcome> count) {
    return rows.stream().mapToLong(row -> count.applyAsLong(row.loss.outcome())).min().orElse(0);
  }

  @Override
  public String message(List<Data> panels) {
    Data data = panels.getFirst();
    String prices = prices(data, data.widestContrast());
    if (!prices.isEmpty()) {
      return "With " + data.widestContrast() + ", " + prices;
    }
    return data.rows.stream().allMatch(row -> row.kind() == Kind.BROKEN)
        ? "Every log violates its durability guarantee"
        : "None of these latency measurements is reliable";
  }

  private static String prices(Data data, String load) {
    StringJoiner prices = new StringJoiner(", ");
    double min = Double.MAX_VALUE; // a weaker guarantee is named only if it is faster
    for (Kind kind : List.of(Kind.NOTHING, Kind.BOUNDED, Kind.UNBOUNDED)) {
      Row row = data.best(kind, load).orElse(null);
      if (row != null && row.p99Ns(load) < min) {
        min = row.p99Ns(load);
        boolean first = prices.length() == 0;
        prices.add(
            "%s%s %s (%s)"
                .formatted(
                    first ? "p99 commit latency is " : "",
                    Quantities.time(min),
                    risk(row),
                    row.name));
      }
    }
    return prices.toString();
  }

  private static String risk(Row row) {
    Long windowNs = row.loss.log().statedWindowNs();
    return switch (row.kind()) {
      case NOTHING -> "for commits that survive a power loss";
      case BOUNDED ->
          windowNs == null
              ? "with a limited amount of data at risk"
              : "with up to " + Quantities.exactTime(windowNs) + " of commits at risk";
      default -> "with all unsynced commits at risk";
    };
  }

  @Override
  public String remark(List<Data> panels, List<Data> all) {
    Data data = panels.getFirst();
    return data.source
        + missing("Not shown because data loss was not measured: ", data.unknown)
        + missing("Not shown because there are too few commits for a p99: ", data.untimed);
  }

  private static String missing(String why, List<String> names) {
    return names.isEmpty() ? "" : " " + why + String.join(", ", names) + ".";
  }

  private record Line(Row row, PointResult cost) {}

  @Override
  public Columns<?> numbers(Data data) {
    List<Line> lines =
        data.rows.stream()
            .flatMap(row -> row.costs.stream().map(cost -> new Line(row, cost)))
            .toList();
    return Columns.of(lines)
        .text("variant", line -> line.row.name)
        .text("load", line -> Words.load(line.cost.point()))
        .number("p99", line -> Quantities.time(line.cost.p99Ns()))
        .number("commits/s", line -> Quantities.rate(line.cost.perSecond()))
        .number("lost at most", line -> line.row.lost())
        .number("may lose", line -> LossLabels.allowed(line.row.loss.log()))
        .number("runs", line -> Quantities.rate(line.row.loss.outcome().independentRuns()))
        .number("states", line -> Quantities.rate(line.row.loss.outcome().statesDistinct()));
  }

  @Override
  public void draw(List<Data> panels, List<Data> ofAllRuns, Canvas canvas) {
    panels.forEach(data -> new LossDrawing(data, ofAllRuns, canvas).draw());
  }
}
