package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.show.crash.LossTable;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.text.Document;

/**
 * Renders the HTML report for a run that has crash test results but no performance measurements.
 * The report lists the violated durability guarantees and all tested crash types.
 */
record CrashPage(Document ending, CrashResult result) {
  String render() {
    List<Element> sections = new ArrayList<>(FailureSection.all(result));
    sections.add(
        Html.section("tried", "All crashes", "Tested crash types and their results")
            .add(HtmlText.of(LossTable.tried(result))));
    Element header =
        PageFrame.header("What was lost in a crash, and why")
            .add(Html.text("p", "subtitle", result.id()));
    header.add(HtmlText.of(ending));
    if (result.answer() != null) {
      header.add(Html.text("p", result.answer().text()));
    }
    header.add(Html.paragraphs("alarm", result.warnings()));
    return new PageFrame("Ackmark: " + result.id(), result.toolVersion())
        .render(header, sections, footer());
  }

  private Element footer() {
    Element facts = Html.facts();
    Html.fact(facts, "Command", "ackmark " + String.join(" ", result.command()));
    Html.fact(facts, "Seed", Long.toString(result.seed()));
    Html.fact(facts, "Kernel", result.kernel());
    Html.fact(facts, "Ackmark", result.toolVersion());
    return PageFrame.footer(facts);
  }
}
