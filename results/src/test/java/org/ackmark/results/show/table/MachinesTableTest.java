package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.machines.DiskRun;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.ackmark.results.judge.machines.Price;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachinesTableTest {
  private static final String LONG = "database-server-in-the-cellar";

  @TempDir private Path folder;

  @Test
  void shouldShowEveryColumnWithin80Columns() {
    MachinesReader reader = new MachinesReader();
    reader.add(LONG, DiskRun.fast(folder.resolve("a"), 123_456));
    reader.add("db2", DiskRun.fast(folder.resolve("b"), 65_432));
    Map<String, Price> prices = Map.of(LONG, new Price("1,234.50 € a month", 1234.5, "€ a month"));
    Machines machines = Machines.of(reader.disks(), prices);
    List<String> lines =
        MachinesTable.document(machines).render(TableStyle.plain().withWidth(80)).lines().toList();
    assertEquals(List.of(), lines.stream().filter(line -> line.length() > 80).toList());
    String text = String.join("\n", lines);
    for (DiskColumn column : DiskColumn.shown(machines.disks())) {
      String cell = column.text(machines.disks().getFirst());
      assertTrue(text.contains(cell), column + " " + cell + " is not in\n" + text);
    }
  }
}
