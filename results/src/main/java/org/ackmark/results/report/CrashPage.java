package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.report.svg.Element;

/**
 * Renders the HTML report for a run that has crash test results but no performance measurements.
 * The report lists the violated durability guarantees and all tested crash types.
 */
record CrashPage(CrashResult result) {
  String render() {
    List<Element> sections = new ArrayList<>(FailureSection.all(result));
    sections.add(tried());
    Element header =
        PageFrame.header("What was lost in a crash, and why")
            .add(Html.text("p", "subtitle", result.id()));
    if (result.answer() != null) {
      header.add(Html.text("p", result.answer().text()));
    }
    return new PageFrame("Ackmark: " + result.id(), result.toolVersion())
        .render(header, sections, footer());
  }

  private Element tried() {
    Element table =
        Html.table(
            List.of("subject", "crash", "on", "may lose", "lost", "states"),
            result.rows().stream().map(CrashPage::cells).toList(),
            "Worst outcome for each crash type");
    return Html.section("tried", "All crashes", "Tested crash types and their results")
        .add(Html.scrolling("All crashes", table));
  }

  private static List<String> cells(CrashRow row) {
    return List.of(
        row.log().variant(),
        row.crashClass().happened(),
        row.fileSystem(),
        LossLabels.allowed(row.log()),
        row.hasVerdict() ? LossLabels.lost(row) : "not judged: " + row.reason(),
        row.outcome() == null ? "" : Quantities.number(row.outcome().statesDistinct()));
  }

  private Element footer() {
    Element facts = Html.facts();
    Html.fact(facts, "Command", "ackmark " + String.join(" ", result.command()));
    Html.fact(facts, "Seed", Long.toString(result.seed()));
    Html.fact(facts, "Kernel", result.kernel());
    Html.fact(facts, "Ackmark", result.toolVersion());
    return Element.of("footer").add(Html.text("h2", "Run details")).add(facts);
  }
}
