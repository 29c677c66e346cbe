package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.GuaranteeViolation;
import org.ackmark.results.judge.crash.Timeline;
import org.ackmark.results.show.crash.FailureText;
import org.ackmark.results.show.report.chart.TimelineDrawing;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.text.Document;

/**
 * Renders the report section for a violated durability guarantee: the lost data, the cause, and the
 * I/O events before the crash.
 */
final class FailureSection {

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
    Document facts = FailureText.listed(FailureText.facts(state));
    String out = state.replay().contains("<out>") ? " (<out> is the results directory)" : "";
    section.add(HtmlText.of(facts.beside("Reproduce", "`" + state.replay() + "`" + out)));
    Diagnosis why = state.diagnosis();
    if (why != null && why.timeline() != null && !why.timeline().events().isEmpty()) {
      draw(section, id, why.timeline());
    }
  }

  private static void draw(Element section, String id, Timeline timeline) {
    TimelineDrawing drawing = new TimelineDrawing(timeline);
    String name = "The events before the crash";
    Element figure = Html.figure(drawing.picture(), Html.BROAD, id, name, TimelineDrawing.READING);
    Element table =
        HtmlText.table(name + ", " + id, List.of("time", "where", "event", "fate"), drawing.rows());
    section
        .add(figure.add(Html.text("figcaption", TimelineDrawing.READING)))
        .add(Html.folded("Event table", table));
  }
}
