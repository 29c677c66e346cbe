package org.ackmark.bench.analysis;

import picocli.CommandLine.Command;

/** Lists the commands that read stored runs. */
@Command(
    subcommands = {
      CompareCommand.class,
      GateCommand.class,
      BaselineCommand.class,
      ExportCommand.class,
      HistoryCommand.class,
      MachinesCommand.class,
      ReportCommand.class
    })
public final class AnalysisCommands {}
