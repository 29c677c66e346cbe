package org.ackmark.results.show.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.RankedDisk;
import org.ackmark.results.show.table.DiskColumn;
import org.ackmark.results.store.json.JsonText;

/** Exports the disk ranking as JSON or CSV with exact values. Pure. */
public final class MachinesExport {
  private MachinesExport() {}

  /** Returns a JSON list with an object for each disk; unknown values are absent. */
  public static String json(Machines machines) {
    return JsonText.pretty(rows(machines));
  }

  private static List<Map<String, Object>> rows(Machines machines) {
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
    return disks;
  }

  /** Returns CSV with a header and a line for each disk; unknown values are empty. */
  public static String csv(Machines machines) {
    return Csv.table(
        DiskColumn.recorded().stream().map(DiskColumn::field).toList(), rows(machines));
  }
}
