package org.ackmark.results.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.json.JsonText;
import org.ackmark.results.machines.DiskColumn;
import org.ackmark.results.machines.DiskLegend;
import org.ackmark.results.machines.Machines;
import org.ackmark.results.machines.RankedDisk;
import org.ackmark.results.text.Markdown;

/**
 * Exports the disk ranking as JSON or CSV with exact values, or as Markdown with rounded values.
 * Pure.
 */
public final class MachinesExport {
  private MachinesExport() {}

  /** Returns a JSON list with an object for each disk; unknown values are absent. */
  public static String json(Machines machines) {
    List<Map<String, Object>> disks = new ArrayList<>();
    for (RankedDisk disk : machines.disks()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      for (DiskColumn column : DiskColumn.recorded()) {
        Object value = column.value(disk);
        if (value != null) {
          fields.put(column.field(), value);
        }
      }
      disks.add(fields);
    }
    return JsonText.pretty(disks);
  }

  /** Returns CSV with a header and a line for each disk; unknown values are empty. */
  public static String csv(Machines machines) {
    List<DiskColumn> columns = DiskColumn.recorded();
    return Csv.line(columns.stream().map(DiskColumn::field).toList())
        + machines.disks().stream()
            .map(disk -> Csv.line(columns.stream().map(c -> cell(c.value(disk))).toList()))
            .collect(Collectors.joining());
  }

  private static String cell(Object value) {
    return switch (value) {
      case null -> "";
      case String text -> Csv.text(text);
      default -> value.toString();
    };
  }

  /** Returns a GitHub Markdown table for each method. */
  public static String markdown(Machines machines) {
    List<String> lines = new ArrayList<>();
    for (Machines.Group group : machines.groups()) {
      List<DiskColumn> columns = DiskColumn.shown(group.disks());
      lines.add("**" + Markdown.escaped(group.method().titled(" · ")) + "**");
      lines.add("");
      lines.add(row(columns.stream().map(DiskColumn::title)));
      lines.add(
          columns.stream()
              .map(c -> c.numbers() ? "--:|" : "---|")
              .collect(Collectors.joining("", "|", "")));
      group.disks().forEach(disk -> lines.add(row(columns.stream().map(c -> c.text(disk)))));
      lines.add("");
      DiskLegend.remarks(group).forEach(remark -> lines.add("- " + Markdown.escaped(remark)));
      if (!DiskLegend.remarks(group).isEmpty()) {
        lines.add("");
      }
    }
    DiskLegend.reading(machines).forEach(sentence -> lines.add(Markdown.escaped(sentence)));
    return String.join("\n", lines) + "\n";
  }

  private static String row(Stream<String> cells) {
    return cells.map(Markdown::escaped).collect(Collectors.joining(" | ", "| ", " |"));
  }
}
