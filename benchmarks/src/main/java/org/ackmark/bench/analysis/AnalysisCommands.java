package org.ackmark.bench.analysis;

import picocli.CommandLine.Command;

/**
 * Registers the commands that analyse saved benchmark results, such as {@code compare} and {@code
 * report}.
 */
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
