package org.ackmark.results.report;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.watch.Conclusions;
import org.ackmark.results.watch.FamilyColumn;
import org.ackmark.results.watch.FileFamily;
import org.ackmark.results.watch.SlowCall;
import org.ackmark.results.watch.WatchResult;
import org.ackmark.results.watch.WatchWords;
import org.ackmark.results.watch.WatchedDisk;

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
              .add(list(words.unseen())));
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
    Conclusions.of(result).forEach(text -> conclusions.add(Html.text("p", Words.unbroken(text))));
    conclusions.add(Html.text("p", words.verdict()));
    header.add(conclusions);
    List<String> failures = words.failures();
    return failures.isEmpty() ? header : header.add(warning("System calls failed", failures));
  }

  private static Element warning(String heading, List<String> sentences) {
    Element box =
        Element.of("div", "verdict careful")
            .add(
                Element.of("p", "state")
                    .add(Html.text("span", "sign", "!").with("aria-hidden", "true"))
                    .text(heading));
    sentences.forEach(sentence -> box.add(Html.text("p", sentence)));
    return box;
  }

  private static Element list(List<String> sentences) {
    Element list = Element.of("ul", "marks");
    sentences.forEach(sentence -> list.add(Html.text("li", sentence)));
    return list;
  }

  private Element moments() {
    Element list = Element.of("ol", "moments");
    for (SlowCall call : result.slowest()) {
      String when = "at %s, %s UTC".formatted(words.since(call), words.timeOfDay(call));
      list.add(
          Element.of("li")
              .add(Html.text("strong", Words.unbroken(words.took(call))))
              .text(" " + Words.unbroken(words.waited(call)) + " ")
              .add(Html.text("span", "quiet", Words.unbroken(when))));
    }
    SlowCall slowest = result.slowest().getFirst();
    String what =
        switch (slowest.waited()) {
          case WRITE -> "a write, not a sync";
          case SYNC -> "a sync";
          case SYNCED_WRITE -> "a synchronous write";
          case OTHER -> "neither a write nor a sync";
        };
    return Html.section("moments", "Slowest system calls", "The slowest call was " + what)
        .add(list);
  }

  private Element families() {
    Element heads = Element.of("tr").add(Html.text("th", "files").with("scope", "col"));
    for (FamilyColumn column : FamilyColumn.values()) {
      heads.add(aligned(Html.text("th", column.title()).with("scope", "col"), column));
    }
    Map<Optional<WatchedDisk>, Element> byDisk = new LinkedHashMap<>();
    for (FileFamily family : result.families()) {
      byDisk.computeIfAbsent(result.disk(family), this::group).add(row(family));
    }
    Element table =
        Element.of("table", "ranked disks")
            .add(Element.of("thead").add(heads))
            .add(List.copyOf(byDisk.values()));
    String reading =
        "A * replaces the varying part of a file name. The number of bytes per sync is a median."
            + " Data is unsynced from the end of its write to the end of the sync that covers it."
            + " The sign >\u00a0means at least.";
    return Html.section("files", "All files", "How each file is made durable")
        .add(Html.scrolling("Table of files", table))
        .add(
            Element.of("div", "asides")
                .add(Html.text("p", "quiet", reading))
                .add(Html.text("p", "quiet", words.legend(result.families()))));
  }

  private Element group(Optional<WatchedDisk> disk) {
    Element title =
        Element.of("th", "promise")
            .with("scope", "rowgroup")
            .with("colspan", Integer.toString(FamilyColumn.values().length + 1))
            .add(Html.text("span", disk.map(this::title).orElse("unknown disk")));
    return Element.of("tbody").add(Element.of("tr").add(title));
  }

  private String title(WatchedDisk disk) {
    String state =
        disk.memory()
            ? "in memory, never durable"
            : "busy syncing " + Quantities.percent(result.syncingPercent(disk)) + " of the time";
    return Words.unbroken(Phrases.joined(" · ", disk.name(), disk.fileSystem(), state));
  }

  private Element row(FileFamily family) {
    String traits =
        Phrases.joined(
            ", ",
            family.kind() == FileFamily.Kind.FOLDERS ? "directory" : null,
            family.direct() ? "O_DIRECT" : null,
            family.mapped() ? "mapped" : null);
    Element name =
        Html.text("th", family.name())
            .with("scope", "row")
            .with("title", Objects.requireNonNullElse(family.path(), family.name()));
    Element row =
        Element.of("tr")
            .add(traits.isEmpty() ? name : name.add(Html.text("span", "quiet", traits)));
    for (FamilyColumn column : FamilyColumn.values()) {
      Element cell = aligned(Html.text("td", column.text(result, family)), column);
      Number value = column.value(result, family);
      row.add(value == null ? cell : cell.with("data-value", value.toString()));
    }
    return row;
  }

  private static Element aligned(Element cell, FamilyColumn column) {
    return column == FamilyColumn.METHOD ? cell : cell.also("number");
  }

  private Element renames() {
    List<String> unsynced = words.unsyncedRenames();
    Element table =
        Html.table(
            List.of("from", "to", "renames", "file not synced first", "directory not synced after"),
            result.renames().stream()
                .map(renames ->
                    List.of(
                        renames.from(),
                        renames.to(),
                        Quantities.number(renames.count()),
                        Quantities.number(renames.fileUnsynced()),
                        Quantities.number(renames.folderUnsynced())))
                .toList(),
            "All renames");
    Element section =
        Html.section(
            "renames",
            "Renames",
            unsynced.isEmpty() ? "No traced rename is missing a sync" : "Some renames lack a sync");
    if (!unsynced.isEmpty()) {
      section.add(list(unsynced));
    }
    return section.add(Html.folded("Data table", Html.scrolling("All renames", table)));
  }

  private Element footer() {
    Element facts = Html.facts();
    Html.fact(facts, "Source", "ackmark watch: kernel system call trace, without file contents");
    Html.fact(facts, "Started", result.startedAt().truncatedTo(ChronoUnit.SECONDS).toString());
    Html.fact(facts, "Lost events", Quantities.number(result.lostEvents()));
    Html.fact(facts, "Kernel", result.kernel());
    Html.fact(facts, "Ackmark", result.toolVersion());
    Html.fact(facts, "All figures", WatchResult.FILE);
    return Element.of("footer").add(Html.text("h2", "Run details")).add(facts);
  }
}
