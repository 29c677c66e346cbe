package org.ackmark.results.report.chart;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Labels;
import org.ackmark.results.report.svg.Lanes;
import org.ackmark.results.report.svg.Lanes.Lane;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.report.view.PointResult;

/**
 * Draws {@link LossChart}, with commit latency on the left and data loss on the right. Each log
 * variant has a row, and rows are grouped by loss category. Not thread-safe.
 */
final class LossDrawing {
  private static final double NAMES = 166;
  private static final double GAP = 30;
  private static final double NOTHING = 50; // from "nothing lost" to the start of the time axis
  private static final double ARROW = 26; // room for the arrow of an unbounded loss
  private static final double RADIUS = 5;
  private static final double BOLD = 1.15;

  private final LossChart.Data data;
  private final Canvas canvas;
  private final LogScale times;
  private final LogScale windows;
  private final List<String> loads;

  LossDrawing(LossChart.Data data, List<LossChart.Data> all, Canvas canvas) {
    this.data = data;
    this.canvas = canvas;
    List<LossChart.Row> rows = all.stream().flatMap(d -> d.rows().stream()).toList();
    times = LogScale.around(rows.stream().flatMap(r -> r.costs().stream()).map(PointResult::p99Ns));
    windows =
        LogScale.around(
            rows.stream()
                .flatMap(row ->
                    Stream.<Number>of(window(row.loss()), row.loss().log().statedWindowNs())));
    loads = canvas.broad() ? data.ends() : List.of(data.widestContrast());
  }

  /** Returns the longest lost time span; 0 if there is none. */
  private static double window(CrashRow loss) {
    var windowNs = loss.outcome().lossWindowNs();
    return windowNs == null ? 0.0 : (double) windowNs.max();
  }

  void draw() {
    Lanes<LossChart.Row> lanes =
        new Lanes<>(Lanes.bands(data.rows(), row -> row.kind().words), !canvas.broad());
    Frame bands = canvas.strip(lanes.panelHeight()).between(Lanes.HEAD, Lanes.AXIS);
    double names = canvas.broad() ? NAMES : Lanes.INSET;
    List<Frame> frames = bands.within(names, GAP).columns(loads.size() + 1, GAP);
    Frame loss = frames.getLast();
    lanes.grounds(canvas, bands);
    for (int i = 0; i < loads.size(); i++) {
      // A narrow drawing shows only the load that the headline names.
      head(frames.get(i), canvas.broad() ? "p99 latency, " + loads.get(i) : "p99 commit latency");
      canvas.axisBelow(frames.get(i), times, Quantities::exactTime, "");
    }
    head(loss, canvas.broad() ? "worst data loss in power-loss tests" : "worst data loss");
    if (data.rows().stream()
        .anyMatch(row -> window(row.loss()) > 0 || row.loss().log().statedWindowNs() != null)) {
      canvas.axisBelow(timed(loss), windows, Quantities::exactTime, "");
    }
    canvas.line("zero", loss.left(), loss.top(), loss.left(), loss.bottom());
    canvas.textAround("tick", loss.left() + 8, loss.bottom() + 16, "nothing");
    lanes.names(canvas, bands);
    lanes.rows(bands).forEach(lane -> draw(lane, frames));
  }

  private void head(Frame frame, String text) {
    String fitted = Labels.fitted(text, frame.width() + GAP / 2);
    canvas.text("panel", frame.left(), frame.top() - Lanes.HEAD + 14, fitted);
  }

  /**
   * Returns the frame of the time axis, which leaves room for zero beside the logarithmic scale.
   */
  private static Frame timed(Frame loss) {
    return loss.within(NOTHING, ARROW);
  }

  private void draw(Lane<LossChart.Row> lane, List<Frame> frames) {
    LossChart.Row row = lane.row();
    boolean broken = row.kind() == LossChart.Kind.BROKEN;
    String name = Labels.fitted(row.name(), canvas.broad() ? NAMES - 20 : canvas.width() / 2);
    canvas.text(broken ? "label struck" : "label inband", Lanes.INSET, lane.words(), name);
    for (int i = 0; i < loads.size(); i++) {
      String load = loads.get(i);
      Frame frame = frames.get(i);
      row.under(load).ifPresent(cost -> cost(row, load, cost, frame, lane.y()));
    }
    Frame loss = frames.getLast();
    if (broken) {
      String reason = row.loss().reason();
      canvas
          .text(
              "broken inband",
              loss.left(),
              lane.y() + 4,
              Labels.fitted(reason, loss.width() / BOLD))
          .tooltip(reason);
    } else {
      loss(row, loss, lane.y());
    }
  }

  private void cost(LossChart.Row row, String load, PointResult cost, Frame frame, double y) {
    boolean broken = row.kind() == LossChart.Kind.BROKEN;
    boolean best = !broken && data.best(row.kind(), load).filter(row::equals).isPresent();
    double x = frame.x(times, cost.p99Ns());
    SeriesStyle style = canvas.style(row.name());
    String text = Quantities.time(cost.p99Ns());
    canvas.line("stem " + style.colour(), frame.left(), y, x, y);
    style
        .mark(canvas, x, y, RADIUS, cost.unreliable() || broken)
        .tooltip(
            "%s, %s: p99 %s, %s commits/s"
                .formatted(row.name(), load, text, Quantities.rate(cost.perSecond())));
    beside(broken ? "quiet struck" : best ? "best inband" : "quiet inband", frame, x, x, y, text);
  }

  private void beside(
      String cssClass, Frame frame, double left, double right, double y, String text) {
    Lanes.beside(canvas, cssClass, frame, left - RADIUS, right + RADIUS, y, text, "");
  }

  private void loss(LossChart.Row row, Frame frame, double y) {
    CrashRow loss = row.loss();
    SeriesStyle style = canvas.style(row.name());
    boolean nothing = loss.outcome().lostNothing();
    String text =
        (nothing ? "nothing" : LossLabels.lost(loss))
            + (loss.crashClass() == CrashClass.SIMULATED ? ", simulated" : "");
    // A simulation has no clock: draw the stated limit or the arrow, but no measured point.
    boolean measured = nothing || window(loss) > 0;
    double x = nothing || !measured ? frame.left() : timed(frame).x(windows, window(loss));
    if (row.kind() == LossChart.Kind.UNBOUNDED && !LossLabels.hasAmount(loss)) {
      x = frame.right() - ARROW; // the same for all, since the time only reflects the test
    }
    double end = x;
    canvas.line("stem " + style.colour(), frame.left(), y, x, y);
    if (row.kind() == LossChart.Kind.UNBOUNDED) {
      double tip = frame.right() - 2;
      SvgPath arrow =
          SvgPath.from(x, y).to(tip, y).jump(tip - 5, y - 4).to(tip, y).to(tip - 5, y + 4);
      canvas.path("arrow " + style.colour(), arrow);
      end = nothing ? x : frame.right(); // puts the label before the mark
    } else if (loss.log().statedWindowNs() != null) {
      end = Math.max(x, timed(frame).x(windows, loss.log().statedWindowNs()));
      canvas.line("promise", end, y - 8, end, y + 8);
      if (!measured) {
        text = "stated limit";
      }
    }
    if (measured) {
      style
          .mark(canvas, x, y, RADIUS, false)
          .tooltip(
              "%s: lost %s, may lose %s"
                  .formatted(row.name(), text, LossLabels.allowed(loss.log())));
    }
    beside("quiet inband", frame, x, end, y, text);
  }
}
