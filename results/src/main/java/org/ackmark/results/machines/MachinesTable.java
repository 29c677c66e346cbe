package org.ackmark.results.machines;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.TableStyle;

/**
 * Renders the disk ranking for a terminal: commit throughput first, then sync latency, then
 * hardware details. Columns that exceed the terminal width move to another table below, which
 * repeats the host names. Disks that were measured by different methods get separate tables.
 * Immutable.
 */
public final class MachinesTable {
  private static final int MARGIN = 2;

  /** The columns that start a new table: the causes, and the hardware. */
  private static final Set<DiskColumn> BEGINS = Set.of(DiskColumn.LOGS, DiskColumn.FILE_SYSTEM);

  private final TableStyle style;

  private MachinesTable(TableStyle style) {
    this.style = style;
  }

  /** Returns the tables as text, with a final line end. */
  public static String render(Machines machines, TableStyle style) {
    MachinesTable table = new MachinesTable(style);
    List<String> lines = new ArrayList<>();
    machines.groups().forEach(group -> lines.addAll(table.lines(group)));
    for (String sentence : DiskLegend.reading(machines)) {
      style.wrapped(sentence, MARGIN).forEach(line -> lines.add(style.faint(line)));
    }
    return String.join("\n", lines) + "\n";
  }

  private List<String> lines(Machines.Group group) {
    List<String> lines = new ArrayList<>();
    style
        .wrapped(group.method().titled(style.dot()), MARGIN)
        .forEach(line -> lines.add(style.strong(line)));
    List<DiskColumn> left = new ArrayList<>(DiskColumn.shown(group.disks()));
    left.remove(DiskColumn.HOST);
    while (!left.isEmpty()) {
      List<DiskColumn> part = new ArrayList<>(List.of(DiskColumn.HOST, left.removeFirst()));
      while (!left.isEmpty()
          && !BEGINS.contains(left.getFirst())
          && fits(part, left.getFirst(), group.disks())) {
        part.add(left.removeFirst());
      }
      lines.addAll(lines(part, group.disks()));
      lines.add("");
    }
    List<String> remarks = DiskLegend.remarks(group);
    for (String remark : remarks) {
      style.wrapped("~ " + remark, 4).forEach(line -> lines.add(style.warning(line)));
    }
    if (!remarks.isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  private boolean fits(List<DiskColumn> part, DiskColumn next, List<RankedDisk> disks) {
    List<DiskColumn> longer = new ArrayList<>(part);
    longer.add(next);
    return grid(longer, disks).fitsWhole();
  }

  private Grid grid(List<DiskColumn> columns, List<RankedDisk> disks) {
    Columns<RankedDisk> table = Columns.of(disks);
    columns.forEach(column -> column.addTo(table));
    return table.grid(MARGIN, style);
  }

  private List<String> lines(List<DiskColumn> columns, List<RankedDisk> disks) {
    Grid grid = grid(columns, disks);
    List<String> lines = grid.top("  ");
    List<String> body = grid.body();
    for (int i = 0; i < body.size(); i++) {
      boolean marked = !disks.get(i).remarks().isEmpty();
      lines.add(marked ? style.warning("~ " + body.get(i)) : "  " + body.get(i));
    }
    return lines;
  }
}
