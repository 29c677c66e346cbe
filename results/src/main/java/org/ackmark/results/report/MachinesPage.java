package org.ackmark.results.report;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.ackmark.results.Quantities;
import org.ackmark.results.machines.DiskColumn;
import org.ackmark.results.machines.DiskLegend;
import org.ackmark.results.machines.Machines;
import org.ackmark.results.machines.RankedDisk;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.Words;

/**
 * Renders the HTML page that ranks disks from several machines in a sortable table. Disks are
 * grouped by measurement method. The output is deterministic.
 */
public final class MachinesPage {
  private MachinesPage() {}

  /**
   * Returns the page as HTML.
   *
   * @param toolVersion the version of Ackmark that renders it
   */
  public static String render(Machines machines, String toolVersion) {
    int disks = machines.disks().size();
    String heading = "What a durable commit costs on " + Quantities.count(disks, "disk");
    Element section =
        Html.section("disks", "Ranked separately for each measurement method", message(machines));
    section.add(table(machines));
    Element reading = Element.of("div", "asides");
    DiskLegend.reading(machines).forEach(text -> reading.add(Html.text("p", "quiet", text)));
    section.add(reading);
    Element notes = Element.of("ul", "marks");
    machines.groups().stream()
        .flatMap(group -> DiskLegend.remarks(group).stream())
        .forEach(remark -> notes.add(Html.text("li", remark)));
    if (!notes.empty()) {
      section.add(Element.of("div", "asides").add(Html.text("h3", "Marked with ~")).add(notes));
    }
    return new PageFrame("Ackmark: " + Quantities.count(disks, "disk"), toolVersion)
        .render(PageFrame.header(heading), List.of(section), footer(machines));
  }

  private static String message(Machines machines) {
    Machines.Group group = machines.groups().getFirst();
    String disks = Quantities.count(group.disks().size(), "disk");
    if (group.disks().size() == 1) {
      return machines.disks().size() == 1
          ? "A ranking needs at least two disks"
          : "No two disks were measured in the same way";
    }
    return group
        .leader()
        .map(first -> first.disk().host() + " is the fastest of " + disks)
        .orElse("None of " + disks + " is faster than all others");
  }

  private static Element table(Machines machines) {
    List<DiskColumn> columns = DiskColumn.shown(machines.disks());
    Element heads = Element.of("tr");
    for (DiskColumn column : columns) {
      Element head = Html.text("th", column.title()).with("scope", "col");
      heads.add(column.numbers() ? head.also("number") : head);
    }
    Element table = Element.of("table", "ranked disks").add(Element.of("thead").add(heads));
    for (Machines.Group group : machines.groups()) {
      Element method =
          Element.of("th", "promise")
              .with("scope", "rowgroup")
              .with("colspan", Integer.toString(columns.size()))
              .add(Html.text("span", Words.unbroken(group.method().titled(" · "))));
      Element body = Element.of("tbody").add(Element.of("tr").add(method));
      group.disks().forEach(disk -> body.add(row(disk, columns)));
      table.add(body);
    }
    return Html.scrolling("Table of disks", table);
  }

  private static Element row(RankedDisk disk, List<DiskColumn> columns) {
    Element name = Html.text("th", disk.disk().host()).with("scope", "row");
    if (!disk.remarks().isEmpty()) {
      name.text(" ")
          .add(
              Html.text("span", "mark-word", "~").with("title", String.join("; ", disk.remarks())));
    }
    Element row = Element.of("tr").add(name);
    columns.stream()
        .filter(column -> column != DiskColumn.HOST)
        .forEach(column -> row.add(cell(disk, column)));
    return row;
  }

  private static Element cell(RankedDisk disk, DiskColumn column) {
    Object value = column.value(disk);
    Element cell = Element.of("td");
    if (column.numbers()) {
      cell.with("class", "number");
    }
    if (value == null) {
      return cell.add(
          Html.text("abbr", Quantities.NONE).with("title", "not measured or not known"));
    }
    return (value instanceof Number ? cell.with("data-value", value.toString()) : cell)
        .text(Words.unbroken(column.text(disk)));
  }

  private static Element footer(Machines machines) {
    List<List<String>> rows =
        machines.disks().stream()
            .map(disk ->
                List.of(
                    disk.disk().host(),
                    disk.disk().run().id(),
                    disk.disk().run().startedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                    disk.disk().version()))
            .toList();
    return Element.of("footer")
        .add(Html.text("h2", "Run details"))
        .add(
            Html.scrolling(
                "Runs",
                Html.table(
                    List.of("host", "run", "began", "Ackmark"), rows, "One run for each disk")));
  }
}
