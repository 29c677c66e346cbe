package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Lanes;
import org.ackmark.results.report.svg.Lanes.Band;
import org.ackmark.results.report.svg.Lanes.Lane;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.text.Columns;

/**
 * Draws a bubble chart of commit latency, grouped by durability guarantee. Bubble area represents
 * throughput.
 */
final class ParetoChart extends Chart<ParetoChart.Panel> {
  private static final double INSET = 16;
  private static final double MAX_RADIUS = 13;
  private static final double MIN_RADIUS = 3;

  /**
   * The variants under one load.
   *
   * @param points strongest guarantee first, then the shortest time
   * @param missing the points without a 99th percentile
   */
  record Panel(String title, String load, List<PointResult> points, List<PointResult> missing) {
    /** Returns the best reliable point of each guarantee, unless a stronger guarantee beats it. */
    List<PointResult> frontier() {
      List<PointResult> frontier = new ArrayList<>();
      for (Band<PointResult> band : bands()) {
        band.rows().stream()
            .filter(point -> !point.unreliable())
            .findFirst()
            .filter(best -> frontier.isEmpty() || best.p99Ns() < frontier.getLast().p99Ns())
            .ifPresent(frontier::add);
      }
      return frontier;
    }

    /** Returns one band for each guarantee, strongest first. */
    List<Band<PointResult>> bands() {
      return Stream.of(points, missing)
          .flatMap(List::stream)
          .map(PointResult::guarantee)
          .distinct()
          .sorted(Comparator.reverseOrder())
          .map(guarantee -> new Band<>(name(guarantee), of(guarantee, points)))
          .toList();
    }

    private static List<PointResult> of(Guarantee guarantee, List<PointResult> points) {
      return points.stream().filter(point -> point.guarantee() == guarantee).toList();
    }

    /**
     * Returns the band's title, which names any points that can't be drawn so they are not missed.
     */
    private String name(Guarantee guarantee) {
      List<String> names = of(guarantee, missing).stream().map(PointResult::name).toList();
      String few = names.isEmpty() ? "" : "; too few commits for a p99: ";
      return "survives " + guarantee.label() + few + String.join(", ", names);
    }
  }

  ParetoChart() {
    super(
        "pareto",
        "Latency by durability guarantee",
        "Further left is faster, and higher is more durable. Marker area represents throughput. The"
            + " line joins the fastest variant of each guarantee, unless a more durable variant is"
            + " faster. Hollow markers are unreliable measurements.");
  }

  @Override
  public List<Panel> panels(RunView run) {
    var groups = SharedLoad.groups(run.ofSingleLogs());
    List<Panel> panels = new ArrayList<>();
    groups.forEach((load, all) -> {
      List<PointResult> points = all.stream().filter(point -> point.perSecond() != null).toList();
      List<PointResult> timed =
          points.stream()
              .filter(point -> point.p99Ns() != null)
              .sorted(
                  Comparator.comparing(PointResult::guarantee, Comparator.reverseOrder())
                      .thenComparing(PointResult::p99Ns)
                      .thenComparing(PointResult::name))
              .toList();
      List<PointResult> missing = points.stream().filter(point -> point.p99Ns() == null).toList();
      if (!timed.isEmpty()) {
        panels.add(new Panel(load.among(groups.keySet()), load.loadInFull(), timed, missing));
      }
    });
    return panels;
  }

  @Override
  public String message(List<Panel> panels) {
    Panel panel =
        panels.stream()
            .reduce((a, b) -> b.frontier().size() >= a.frontier().size() ? b : a)
            .orElseThrow();
    List<PointResult> frontier = panel.frontier();
    if (frontier.isEmpty()) {
      return "None of these latency measurements is reliable";
    }
    PointResult first = frontier.getFirst();
    String message =
        "With %s, surviving %s costs %s at the 99th percentile (%s)"
            .formatted(
                panel.load,
                Words.survived(first.guarantee()),
                Quantities.time(first.p99Ns()),
                first.name());
    if (frontier.size() == 1) {
      return message;
    }
    PointResult second = frontier.get(1);
    return message
        + ", and surviving %s costs %s (%s)"
            .formatted(
                Words.survived(second.guarantee()), Quantities.time(second.p99Ns()), second.name());
  }

  @Override
  public Columns<PointResult> numbers(Panel panel) {
    List<PointResult> frontier = panel.frontier();
    return Columns.of(panel.points)
        .text("variant", PointResult::name)
        .text("load", _ -> panel.title)
        .text("guarantee", point -> point.guarantee().label())
        .number("p99", point -> Quantities.time(point.p99Ns()))
        .number("commits/s", point -> Quantities.rate(point.perSecond()))
        .text("on the line", point -> frontier.contains(point) ? "yes" : "");
  }

  @Override
  public void draw(List<Panel> panels, List<Panel> ofAllRuns, Canvas canvas) {
    List<PointResult> all = ofAllRuns.stream().flatMap(panel -> panel.points.stream()).toList();
    LogScale times = LogScale.around(all.stream().map(PointResult::p99Ns));
    double greatest = all.stream().mapToDouble(PointResult::perSecond).max().orElse(1);
    canvas.panels(
        Math.min(2, panels.size()),
        panels,
        panel -> new Lanes<>(panel.bands(), false).panelHeight(),
        (panel, place) -> {
          Frame bands = place.between(Lanes.HEAD, Lanes.AXIS);
          Frame frame = bands.within(INSET, INSET);
          Lanes<PointResult> lanes = new Lanes<>(panel.bands(), false);
          lanes.grounds(canvas, bands);
          canvas.title(place, panel.title);
          canvas.axisBelow(frame, times, Quantities::exactTime, "p99 commit latency");
          List<Lane<PointResult>> rows = lanes.rows(bands);
          List<PointResult> frontier = panel.frontier();
          SvgPath path = new SvgPath();
          rows.stream()
              .filter(lane -> frontier.contains(lane.row()))
              .forEach(lane -> path.through(frame.x(times, lane.row().p99Ns()), lane.y()));
          canvas.path("frontier", path);
          lanes.names(canvas, bands);
          rows.forEach(lane -> {
            double x = frame.x(times, lane.row().p99Ns());
            double area = lane.row().perSecond() / greatest;
            double radius = Math.max(MIN_RADIUS, MAX_RADIUS * Math.sqrt(area));
            draw(lane, x, radius, frame, canvas);
          });
        });
  }

  private static void draw(
      Lane<PointResult> lane, double x, double radius, Frame frame, Canvas canvas) {
    PointResult point = lane.row();
    String rate = Quantities.rate(point.perSecond());
    String cssClass = "mark bubble " + canvas.style(point.name()).colour();
    canvas
        .circle(cssClass + (point.unreliable() ? " hollow" : ""), x, lane.y(), radius)
        .tooltip(
            "%s: p99 %s, %s commits/s, survives %s%s"
                .formatted(
                    point.name(),
                    Quantities.time(point.p99Ns()),
                    rate,
                    Words.survived(point.guarantee()),
                    point.unreliable() ? "; unreliable measurement" : ""));
    Lanes.beside(
        canvas, "label inband", frame, x - radius, x + radius, lane.y(), point.name(), rate + "/s");
  }
}
