package org.ackmark.bench.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.command.Terminal;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.ackmark.results.show.export.MachinesExport;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.show.table.MachinesTable;

/** Compares the runs that one command has made on several disks. Not thread-safe. */
final class DiskRanking {
  private final MachinesReader reader = new MachinesReader();
  private final List<Path> runs = new ArrayList<>();

  void add(Path directory, Path results) {
    reader.add(directory.toString(), results);
    runs.add(results);
  }

  /** Returns the runs so far. */
  List<Path> runs() {
    return List.copyOf(runs);
  }

  /**
   * Prints and returns what {@code ackmark machines} would, and writes a page with the first two
   * side by side.
   */
  Machines show(Terminal terminal, boolean json) {
    reader.leftOut().forEach(terminal::error);
    reader.notes().forEach(terminal::note);
    Machines machines = Machines.of(reader.disks(), Map.of());
    terminal
        .out()
        .print(
            json
                ? MachinesExport.json(machines)
                : "\n" + MachinesTable.document(machines).render(terminal.style()));
    Path page = runs.getFirst().resolve(Report.FILE_OF_TWO);
    Report.write(runs.subList(0, 2), page);
    (json ? terminal.err() : terminal.out()).println("Side by side: " + page);
    return machines;
  }
}
