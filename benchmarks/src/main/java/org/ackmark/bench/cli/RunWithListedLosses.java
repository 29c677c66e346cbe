package org.ackmark.bench.cli;

import java.util.List;
import org.ackmark.bench.run.RunCommand;
import org.ackmark.bench.systems.ListedLosses;
import org.ackmark.bench.systems.SystemsCommand;
import org.ackmark.results.systems.MeasuredSystems;
import org.ackmark.results.systems.SystemsTable;
import org.ackmark.results.text.Document;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Command;

/** Adds what {@code ackmark systems} knows to {@code ackmark run}, which does not depend on it. */
@Command(name = RunCommand.NAME)
final class RunWithListedLosses extends RunCommand {
  @Override
  protected Document listedLosses(List<LogProvider> foreign) {
    return SystemsTable.losses(
        ListedLosses.of(foreign, MeasuredSystems.in(SystemsCommand.folders())));
  }
}
