package org.ackmark.results.show.table;

import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.RankedDisk;
import org.ackmark.results.model.Mark;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Describes the disk ranking: commit throughput first, then sync latency, then hardware details.
 * Columns that exceed a terminal's width move to another table below, which repeats the host names.
 * Disks that were measured by different methods get separate tables.
 */
public final class MachinesTable {
  private MachinesTable() {}

  public static Document document(Machines machines) {
    Document text = new Document(2);
    for (Machines.Group group : machines.groups()) {
      Columns<RankedDisk> table =
          Columns.of(group.disks())
              .ruled()
              .marked(disk -> Mark.UNRELIABLE.when(!disk.remarks().isEmpty()));
      DiskColumn.shown(group.disks()).forEach(column -> column.addTo(table, group.method()));
      text.heading(group.method().titled(" · "));
      text.add(table.continued(1, DiskColumn.LOGS.title(), DiskColumn.FILE_SYSTEM.title())).space();
      DiskLegend.remarks(group).forEach(remark -> text.warning(Mark.UNRELIABLE.note(remark)));
      text.space();
    }
    DiskLegend.reading(machines).forEach(text::faint);
    return machines.disks().size() > 1 ? text.space().strong(machines.sentence() + ".") : text;
  }
}
