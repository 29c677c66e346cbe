package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.Diagnosis;
import org.ackmark.results.crash.FailingState;
import org.ackmark.results.crash.GuaranteeViolation;
import org.ackmark.results.crash.Timeline;
import org.ackmark.results.report.chart.TimelineDrawing;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Element;

/**
 * Renders the report section for a violated durability guarantee: the lost data, the cause, and the
 * I/O events before the crash.
 */
final class FailureSection {
  private static final double BROAD = 1040;
  private static final double NARROW = 360;

  private FailureSection() {}

  /** Returns a section for each guarantee violation that adds new information. */
  static List<Element> all(CrashResult result) {
    List<Element> sections = new ArrayList<>();
    for (GuaranteeViolation broken : GuaranteeViolation.of(result)) {
      if (sections.isEmpty() || !broken.repeated() && broken.state().isPresent()) {
        String id = "broken" + (sections.size() + 1);
        Element section = Html.section(id, "Guarantee violated", broken.title());
        broken.state().ifPresent(state -> explain(section, id, state));
        sections.add(section);
      }
    }
    return sections;
  }

  private static void explain(Element section, String id, FailingState state) {
    Element facts = Element.of("dl", "answers causes");
    GuaranteeViolation.facts(state)
        .forEach((heading, sentences) -> {
          Element fact = Element.of("div").add(Html.text("dt", heading));
          sentences.forEach(sentence -> fact.add(withCode(sentence)));
          facts.add(fact);
        });
    Element again = Element.of("dd").add(Html.text("code", state.replay()));
    if (state.replay().contains("<out>")) {
      again.add(Html.text("span", "quiet", " (<out> is the results directory)"));
    }
    section.add(facts.add(Element.of("div").add(Html.text("dt", "Reproduce")).add(again)));
    Diagnosis why = state.diagnosis();
    if (why != null && why.timeline() != null && !why.timeline().events().isEmpty()) {
      draw(section, id, why.timeline());
    }
  }

  /** Returns a sentence in which the names between backticks are set as code. */
  private static Element withCode(String sentence) {
    Element text = Element.of("dd");
    String[] parts = sentence.split("`", -1);
    if (parts.length % 2 == 0) { // a name has a backtick of its own
      return text.text(sentence);
    }
    for (int i = 0; i < parts.length; i++) {
      if (i % 2 == 0) {
        text.text(parts[i]);
      } else {
        text.add(Html.text("code", parts[i]));
      }
    }
    return text;
  }

  private static void draw(Element section, String id, Timeline timeline) {
    TimelineDrawing drawing = new TimelineDrawing(timeline);
    String name = "The events before the crash";
    Element figure = Element.of("figure");
    for (double width : new double[] {BROAD, NARROW}) {
      Canvas canvas = new Canvas(width, List.of());
      drawing.draw(canvas);
      String size = canvas.broad() ? "broad" : "narrow";
      figure.add(
          Element.of("div", "drawn " + size)
              .add(canvas.drawing(id + "-" + size, name, TimelineDrawing.READING)));
    }
    Element table = Html.table(List.of("time", "where", "event", "fate"), drawing.rows(), name);
    section
        .add(figure.add(Html.text("figcaption", TimelineDrawing.READING)))
        .add(Html.folded("Event table", Html.scrolling(name + ", " + id, table)));
  }
}
