package org.ackmark.bench.command;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.TerminalWidth;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Creates parsers for the program's command line.
 *
 * @param root the command that lists all others
 */
public record CommandLines(Class<? extends CommandGroup> root, Terminal terminal) {
  /** Returns a parser with new commands, whose options all have their defaults. */
  public CommandLine create() {
    CommandLine line = new CommandLine(root, new Commands());
    line.setExpandAtFiles(false);
    line.getSubcommands().values().forEach(CommandLines::completeHelp);
    Converters.addTo(line);
    line.setOut(writer(terminal.out()));
    line.setErr(writer(terminal.err()));
    line.setUsageHelpWidth(TerminalWidth.columns());
    ErrorPrinter errors = new ErrorPrinter(terminal);
    line.setParameterExceptionHandler(errors);
    line.setExecutionExceptionHandler(errors);
    return line;
  }

  private static void completeHelp(CommandLine line) {
    if (line.getCommand() instanceof AckmarkCommand command) {
      UsageMessageSpec usage = line.getCommandSpec().usageMessage();
      List<String> footer = new ArrayList<>(command.helpBeforeExamples());
      footer.addAll(List.of(usage.footer()));
      usage.footer(footer.toArray(String[]::new));
    }
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /** Creates the commands, and gives each the terminal. */
  private final class Commands implements IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
      K created = CommandLine.defaultFactory().create(type);
      if (created instanceof AckmarkCommand command) {
        command.terminal = terminal;
        command.commandLines = CommandLines.this;
      }
      return created;
    }
  }
}
