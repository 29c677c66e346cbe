package org.ackmark.bench.analysis;

import java.util.List;

/**
 * Registers the commands that analyse saved benchmark results, such as {@code compare} and {@code
 * report}.
 */
public final class AnalysisCommands {
  public static final List<Class<?>> ALL =
      List.of(
          CompareCommand.class,
          GateCommand.class,
          BaselineCommand.class,
          ExportCommand.class,
          HistoryCommand.class,
          MachinesCommand.class,
          ReportCommand.class);

  private AnalysisCommands() {}
}
