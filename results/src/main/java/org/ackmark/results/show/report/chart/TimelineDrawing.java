package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.Timeline;
import org.ackmark.results.judge.crash.Timeline.Event;
import org.ackmark.results.judge.crash.Timeline.Kind;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Lane;
import org.ackmark.results.show.report.plot.LanePlot;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.svg.Shape;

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

  private static final double LANE = 30;
  private static final double MARK = 5;

  /** The lanes of these kinds follow those of the files. */
  private static final List<Kind> LAST = List.of(Kind.ACK, Kind.FLUSH);

  private final List<Event> events;
  private final List<Long> moments;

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
  }

  /** Returns the events as rows of a table, in their order. */
  public List<List<String>> rows() {
    return events.stream()
        .map(e -> List.of(time(e.startNs()), lane(e), e.label(), e.lost() ? "lost" : ""))
        .toList();
  }

  public Picture picture() {
    Map<String, List<Event>> lanes =
        Groups.by(
            events.stream().sorted(Comparator.comparingInt(e -> LAST.indexOf(e.kind()))).toList(),
            TimelineDrawing::lane);
    Axis axis =
        new Axis(Spacing.COUNTED, "time relative to the crash", at -> time(moments.get((int) at)))
            .covering(moments.size() - 1);
    LanePlot<String> plot =
        new LanePlot<>(
            List.copyOf(lanes.keySet()), name -> name, _ -> new Label("", "", false), LANE);
    plot.column("", 1, axis, (name, lane) -> fill(lane, lanes.get(name)))
        .rule("fault", moments.indexOf(0L), "crash");
    return Picture.of(1, Stream.of(plot));
  }

  /** Where not all labels fit, those of lost events come first, and then the latest. */
  private void fill(Lane lane, List<Event> own) {
    own.forEach(event -> mark(lane.shifted(-2 * MARK), event));
    own.reversed().stream()
        .sorted(Comparator.comparing(e -> !e.lost()))
        .forEach(
            e -> lane.caption(e.lost() ? "value undone" : "value quiet", middle(e), e.label()));
  }

  private void mark(Lane lane, Event event) {
    int end = moments.indexOf(event.endNs());
    boolean syncs = event.kind() == Kind.SYNC || event.kind() == Kind.FLUSH;
    String css =
        "mark " + (event.lost() ? "c1" : syncs ? "c2" : event.kind() == Kind.ACK ? "c5" : "c0");
    switch (event.kind()) {
      case ACK -> lane.mark(Shape.CIRCLE, css, end, MARK, tooltip(event));
      case NAME -> lane.mark(Shape.DIAMOND, css, middle(event), MARK, tooltip(event));
      default ->
          lane.bar(
              syncs ? css + " rounded" : css,
              moments.indexOf(event.startNs()),
              end,
              2 * MARK,
              tooltip(event));
    }
  }

  private double middle(Event event) {
    return (moments.indexOf(event.startNs()) + moments.indexOf(event.endNs())) / 2.0;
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
