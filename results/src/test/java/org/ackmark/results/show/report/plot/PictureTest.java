package org.ackmark.results.show.report.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.LinePlot.Spread;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.svg.Shape;
import org.junit.jupiter.api.Test;

class PictureTest {
  private static final double BROAD = 1040;
  private static final double NARROW = 360;

  @Test
  void shouldNotShareAScaleBetweenAxesOfDifferentNames() {
    Axis slow = Axis.rate("group");
    Axis fast = Axis.rate("group");
    Axis other = Axis.rate("sync");

    Picture.shareAxes(List.of(line(slow, 10), line(fast, 9_000), line(other, 10)));

    assertEquals(10_000, slow.scale().max());
    assertEquals(fast.scale(), slow.scale());
    assertEquals(10, other.scale().max());
  }

  @Test
  void shouldNotFlattenLinesForAGuideOrAWideInterval() {
    Axis rates = Axis.rate("");

    plot(rates)
        .path("limit", Stroke.STEPS, Stream.of(new Spot(0, 1e6)))
        .whisker(new SeriesStyle(0), 10, new Spread(0, 1, 1e6));

    assertEquals(20, rates.scale().max());
  }

  @Test
  void shouldNotFailOnAnAxisWithoutValuesOrWithOnlyOne() {
    for (Spacing spacing : Spacing.values()) {
      for (Number value : Arrays.<Number>asList(null, 0, 7)) {
        Axis axis = new Axis(spacing, "", Quantities::plain);
        assertTrue(
            svg(line(axis, value), NARROW).contains("class=\"tick\""), spacing + " " + value);
      }
    }
  }

  @Test
  void shouldNotStretchAnAxisToALimitThatIsNone() {
    Axis times = Axis.latency("");
    LanePlot<String> plot =
        lanes(times, "group").outline(Double.POSITIVE_INFINITY, _ -> true, "required");

    String svg = svg(Picture.of(1, Stream.of(plot)), BROAD);

    assertTrue(times.scale().max() < 10_000);
    assertTrue(svg.contains("class=\"promise\""));
    assertFalse(svg.contains("required"));
  }

  @Test
  void shouldNotLetALongLabelPushTheMarksOffAPhone() {
    Picture picture = Picture.of(1, Stream.of(lanes(Axis.latency(""), "very long ".repeat(30))));

    String svg = svg(picture, NARROW);

    assertEquals(NARROW / 2, number(svg, "<circle[^>]* cx"), 1);
    assertTrue(number(svg, "<text class=\"label[^>]* y") < number(svg, "<circle[^>]* cy") - 10);
  }

  @Test
  void shouldNotSpaceSettingsLogarithmicallyIfOneIsZero() {
    Axis withZero = Axis.settings("", List.of(0, 1, 100), Object::toString, it -> it);
    Axis positive = Axis.settings("", List.of(1, 2, 100), Object::toString, it -> it);

    assertEquals(withZero.tick(1) - withZero.tick(0), withZero.tick(2) - withZero.tick(1));
    assertNotEquals(positive.tick(1) - positive.tick(0), positive.tick(2) - positive.tick(1));
    assertEquals(List.of("0", "1", "100"), List.copyOf(withZero.labels(2).values()));
  }

  @Test
  void shouldNotTickBetweenRunsOrOmitTheLatest() {
    Axis runs = new Axis(Spacing.COUNTED, "", Quantities::plain).covering(10);

    assertEquals(List.of(1.0, 4.0, 7.0, 10.0), List.copyOf(runs.labels(4).keySet()));
  }

  private static LinePlot plot(Axis up) {
    return new LinePlot("", "", Axis.seconds("seconds"), up, 100);
  }

  private static Picture line(Axis up, Number value) {
    return Picture.of(
        1, Stream.of(plot(up).line("log", new SeriesStyle(0), "", Stream.of(new Spot(1, value)))));
  }

  private static LanePlot<String> lanes(Axis axis, String name) {
    return new LanePlot<>(List.of(name), _ -> "", it -> new Label(it, "", false), 25)
        .column("", 1, axis, (_, lane) -> lane.mark(Shape.CIRCLE, "mark", 1_000, 4, null));
  }

  private static String svg(Picture picture, double width) {
    return picture.draw(width).drawing("id", "title", "description").render();
  }

  private static double number(String svg, String attribute) {
    return Double.parseDouble(
        Pattern.compile(attribute + "=\"([\\d.]+)\"")
            .matcher(svg)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
