package org.ackmark.results.show.report;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.watch.Conclusions;
import org.ackmark.results.show.watch.WatchText;
import org.ackmark.results.show.watch.WatchWords;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Wrapping;

/**
 * Renders the HTML report for a program traced by {@code ackmark watch}: conclusions, a timeline
 * and I/O statistics.
 */
final class WatchPage {
  private final WatchResult result;
  private final WatchWords words;

  WatchPage(WatchResult result) {
    this.result = result;
    this.words = new WatchWords(result);
  }

  String render() {
    List<Element> sections = new ArrayList<>();
    new WatchTimeline(result).section().ifPresent(sections::add);
    if (!result.slowest().isEmpty()) {
      sections.add(moments());
    }
    if (!result.families().isEmpty()) {
      sections.add(families());
    }
    if (!result.renames().isEmpty()) {
      sections.add(renames());
    }
    if (!words.unseen().isEmpty()) {
      sections.add(
          Html.section("unseen", "Not traced", "The trace may not include all of the program's I/O")
              .add(Html.list("marks", words.unseen())));
    }
    return new PageFrame("Ackmark: watch of " + result.program(), result.toolVersion())
        .render(header(), sections, footer());
  }

  private Element header() {
    Element header =
        PageFrame.header("How " + result.program() + " writes and syncs")
            .also("watch")
            .add(Html.text("p", "subtitle", words.head()));
    words
        .lostEvents()
        .ifPresent(lost -> header.add(warning("Trace events were lost", List.of(lost))));
    Element conclusions = Element.of("div", "conclusions");
    Conclusions.of(result)
        .forEach(text -> conclusions.add(Html.text("p", Wrapping.unbroken(text))));
    conclusions.add(Html.text("p", words.verdict()));
    header.add(conclusions);
    List<String> failures = words.failures();
    return failures.isEmpty() ? header : header.add(warning("System calls failed", failures));
  }

  private static Element warning(String heading, List<String> sentences) {
    Element box = Html.verdict(heading, true);
    sentences.forEach(sentence -> box.add(Html.text("p", sentence)));
    return box;
  }

  private Element moments() {
    // The timeline shows these numbers.
    Columns<SlowCall> numbered =
        Columns.of(result.slowest())
            .number("no.", call -> Integer.toString(result.slowest().indexOf(call) + 1));
    SlowCall slowest = result.slowest().getFirst();
    String what =
        switch (slowest.waited()) {
          case WRITE -> "a write, not a sync";
          case SYNC -> "a sync";
          case SYNCED_WRITE -> "a synchronous write";
          case OTHER -> "neither a write nor a sync";
        };
    return Html.section("moments", "Slowest system calls", "The slowest call was " + what)
        .add(HtmlText.table("Slowest calls", new WatchText(result).moments(numbered)));
  }

  private Element families() {
    String reading =
        "A * replaces the varying part of a file name. The number of bytes per sync is a median."
            + " Data is unsynced from the end of its write to the end of the sync that covers it."
            + " The sign >\u00a0means at least.";
    return Html.section("files", "All files", "How each file is made durable")
        .add(HtmlText.table("Table of files", new WatchText(result).files()))
        .add(HtmlText.of(new Document().faint(reading).faint(words.legend(result.families()))));
  }

  private Element renames() {
    List<String> unsynced = words.unsyncedRenames();
    Columns<Renames> table =
        Columns.of(result.renames())
            .text("from", Renames::from)
            .text("to", Renames::to)
            .number("renames", it -> Quantities.number(it.count()))
            .number("file not synced first", it -> Quantities.number(it.fileUnsynced()))
            .number("directory not synced after", it -> Quantities.number(it.folderUnsynced()));
    Element section =
        Html.section(
            "renames",
            "Renames",
            unsynced.isEmpty() ? "No traced rename is missing a sync" : "Some renames lack a sync");
    if (!unsynced.isEmpty()) {
      section.add(Html.list("marks", unsynced));
    }
    return section.add(Html.folded("Data table", HtmlText.table("All renames", table)));
  }

  private Element footer() {
    Element facts = Html.facts();
    Html.fact(facts, "Source", "ackmark watch: kernel system call trace, without file contents");
    Html.fact(facts, "Started", result.startedAt().truncatedTo(ChronoUnit.SECONDS).toString());
    Html.fact(facts, "Lost events", Quantities.number(result.lostEvents()));
    Html.fact(facts, "Kernel", result.kernel());
    Html.fact(facts, "Ackmark", result.toolVersion());
    Html.fact(facts, "All results", WatchResult.FILE);
    return PageFrame.footer(facts);
  }
}
