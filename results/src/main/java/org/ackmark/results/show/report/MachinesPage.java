package org.ackmark.results.show.report;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MeasuredDisk;
import org.ackmark.results.judge.machines.RankedDisk;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.table.MachinesTable;
import org.ackmark.results.text.Columns;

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
        Html.section("disks", "Ranked separately for each measurement method", machines.sentence());
    section.add(HtmlText.of(MachinesTable.document(machines)));
    return new PageFrame("Ackmark: " + Quantities.count(disks, "disk"), toolVersion)
        .render(PageFrame.header(heading), List.of(section), footer(machines));
  }

  private static Element footer(Machines machines) {
    Columns<MeasuredDisk> runs =
        Columns.of(machines.disks().stream().map(RankedDisk::disk).toList())
            .text("host", MeasuredDisk::host)
            .text("run", disk -> disk.run().id())
            .text(
                "began", disk -> disk.run().startedAt().truncatedTo(ChronoUnit.SECONDS).toString())
            .text("Ackmark", MeasuredDisk::version);
    return PageFrame.footer(HtmlText.table("One run for each disk", runs));
  }
}
