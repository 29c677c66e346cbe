package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.Timeline;
import org.ackmark.results.crash.Timeline.Event;
import org.ackmark.results.crash.Timeline.Kind;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Labels;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.Scale;
import org.ackmark.results.report.svg.SvgPath;

/**
 * Draws a timeline of the I/O events before a crash, with one row per file. Events are evenly
 * spaced rather than drawn to scale. Data loss depends on the order of the events, and on a true
 * time axis, events that are microseconds apart would overlap. Immutable.
 */
public final class TimelineDrawing {
  public static final String READING =
      "Each row is one file. Bars are writes, diamonds are directory entry changes, green bars are"
          + " syncs and dots are acknowledgements. Orange events were lost in the crash. Events are"
          + " evenly spaced, not to scale.";

  private static final double LANE = 52;
  private static final double HEAD = 20;
  private static final double AXIS = 42;
  private static final double INSET = 30;
  private static final double MARK = 5;
  private static final int TICKS = 6;

  private final List<Event> events;
  private final List<Long> moments;
  private final Scale scale;

  public TimelineDrawing(Timeline timeline) {
    events =
        timeline.events().stream()
            .filter(event -> event.kind() != Kind.CUT)
            .sorted(Comparator.comparingLong(Event::startNs))
            .toList();
    moments =
        Stream.concat(
                Stream.of(0L), events.stream().flatMap(e -> Stream.of(e.startNs(), e.endNs())))
            .distinct()
            .sorted()
            .toList();
    scale = new LinearScale(0, Math.max(1, moments.size() - 1));
  }

  /** Returns the events as rows of a table, in their order. */
  public List<List<String>> rows() {
    return events.stream()
        .map(e -> List.of(time(e.startNs()), lane(e), e.label(), e.lost() ? "lost" : ""))
        .toList();
  }

  public void draw(Canvas canvas) {
    Map<String, List<Event>> lanes = new LinkedHashMap<>();
    for (Kind last : List.of(Kind.WRITE, Kind.ACK, Kind.FLUSH)) {
      List<Event> some =
          events.stream().filter(e -> last == Kind.WRITE ? isCall(e) : e.kind() == last).toList();
      some.forEach(e -> lanes.computeIfAbsent(lane(e), _ -> new ArrayList<>()).add(e));
    }
    Frame all = canvas.strip(HEAD + lanes.size() * LANE + AXIS).between(HEAD, AXIS);
    Frame plot = all.within(INSET, INSET);
    for (int i = 0; i < lanes.size(); i++) {
      canvas.box("band", 0, all.top() + i * LANE, all.width(), LANE - 4).with("rx", 6);
    }
    canvas.axisBelow(
        plot,
        scale,
        ticks(canvas),
        at -> time(moments.get((int) at)),
        "time relative to the crash");
    double top = all.top();
    for (Map.Entry<String, List<Event>> lane : lanes.entrySet()) {
      canvas.text("bandname inband", 8, top + 14, Labels.fitted(lane.getKey(), all.width() - 16));
      drawLane(canvas, new Frame(plot.left(), top, plot.width(), LANE), lane.getValue());
      top += LANE;
    }
    double cut = x(plot, 0);
    canvas.line("fault", cut, all.top() - 4, cut, all.bottom());
    canvas.textAround("faultname", cut, all.top() - 8, "crash");
  }

  private List<Double> ticks(Canvas canvas) {
    int step = Math.max(1, Math.ceilDiv(moments.size(), canvas.broad() ? TICKS : TICKS / 2));
    return Stream.iterate(moments.indexOf(0L), at -> at >= 0, at -> at - step)
        .map(Integer::doubleValue)
        .sorted()
        .toList();
  }

  /** Draws the marks, and the labels that fit: first those of lost events, then the latest. */
  private void drawLane(Canvas canvas, Frame lane, List<Event> own) {
    double y = lane.top() + 24;
    own.forEach(event -> mark(canvas, lane, event, y).tooltip(tooltip(event)));
    List<Frame> taken = new ArrayList<>();
    for (Event event :
        own.reversed().stream().sorted(Comparator.comparing(e -> !e.lost())).toList()) {
      String text = Labels.fitted(event.label(), canvas.width() / 2);
      double width = Labels.width(text);
      double middle = (x(lane, event.startNs()) + x(lane, event.endNs())) / 2;
      Frame place =
          new Frame(Math.clamp(middle - width / 2, 0, canvas.width() - width), y, width, 0);
      if (taken.stream()
          .allMatch(t -> t.right() + 4 < place.left() || place.right() + 4 < t.left())) {
        taken.add(place);
        canvas.textAround(
            event.lost() ? "value undone" : "value quiet", place.left() + width / 2, y + 19, text);
      }
    }
  }

  private Element mark(Canvas canvas, Frame lane, Event event, double y) {
    double from = x(lane, event.startNs());
    double to = x(lane, event.endNs());
    boolean syncs = event.kind() == Kind.SYNC || event.kind() == Kind.FLUSH;
    String css = "mark " + (event.lost() ? "c1" : syncs ? "c2" : isCall(event) ? "c0" : "c5");
    return switch (event.kind()) {
      case ACK -> canvas.circle(css, to, y, MARK);
      case NAME -> {
        double r = MARK + 1.5;
        double x = (from + to) / 2;
        yield canvas.path(
            css, SvgPath.from(x - r, y).to(x, y - r).to(x + r, y).to(x, y + r).closed());
      }
      default ->
          canvas.box(css, from - 2, y - MARK, to - from + 4, 2 * MARK).with("rx", syncs ? MARK : 0);
    };
  }

  private double x(Frame plot, long ns) {
    return plot.x(scale, moments.indexOf(ns));
  }

  private static boolean isCall(Event event) {
    return event.kind() != Kind.ACK && event.kind() != Kind.FLUSH;
  }

  private static String lane(Event event) {
    return switch (event.kind()) {
      case ACK -> "acknowledgements";
      case FLUSH -> "the device";
      default -> event.file() == null ? "all files" : event.file().isEmpty() ? "." : event.file();
    };
  }

  private static String tooltip(Event event) {
    return "%s: %s at %s%s"
        .formatted(lane(event), event.label(), time(event.startNs()), event.lost() ? ", lost" : "");
  }

  private static String time(long ns) {
    return ns == 0 ? "0" : (ns < 0 ? "−" : "+") + Quantities.time(Math.abs(ns));
  }
}
