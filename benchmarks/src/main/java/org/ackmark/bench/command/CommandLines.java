package org.ackmark.bench.command;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.bench.process.TerminalWidth;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Creates parsers for the program's command line.
 *
 * @param root the top-level command, of which all other commands are subcommands
 */
public record CommandLines(Class<?> root, Terminal terminal) {
  /** Exit codes common to all commands. A command may override their descriptions. */
  private static final Map<String, String> COMMON_EXIT_CODES =
      Map.of(
          "2", "invalid option, file or directory",
          "5", "the command failed; --verbose shows the stack trace",
          "130", "interrupted");

  /** A root that lists its commands here, because picocli would model all in an annotation. */
  public interface Program {
    List<Class<?>> commands();
  }

  /** Returns a parser with new commands, whose options all have their defaults. */
  public CommandLine create() {
    return createFor(List.of());
  }

  /**
   * Like {@link #create}, but only with the command that the first word names, if it names one.
   * That saves the reflection on all others.
   */
  public CommandLine createFor(List<String> words) {
    CommandLine line = new CommandLine(root, new Commands());
    if (line.getCommand() instanceof Program program) {
      needed(program.commands(), words)
          .forEach(type -> line.addSubcommand(new CommandLine(type, line.getFactory())));
    }
    line.setExpandAtFiles(false);
    line.getSubcommands().values().forEach(CommandLines::completeHelp);
    prepare(line);
    Converters.addTo(line);
    line.setOut(writer(terminal.out()));
    line.setErr(writer(terminal.err()));
    line.setUsageHelpWidth(TerminalWidth.columns());
    ErrorPrinter errors = new ErrorPrinter(terminal);
    line.setParameterExceptionHandler(errors);
    line.setExecutionExceptionHandler(errors);
    return line;
  }

  private static List<Class<?>> needed(List<Class<?>> all, List<String> words) {
    if (words.equals(List.of("--version"))) {
      return List.of();
    }
    return all.stream()
        .filter(type -> words.indexOf(type.getAnnotation(Command.class).name()) == 0)
        .findFirst()
        .<List<Class<?>>>map(List::of)
        .orElse(all);
  }

  private static void prepare(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    for (CommandSpec mixin : command.mixins().values()) {
      if (mixin.userObject() instanceof ParameterOptions parameters) {
        parameters.addTo(command);
      }
    }
    if (command.userObject() instanceof AckmarkCommand && command.subcommands().isEmpty()) {
      Map<String, String> codes = new TreeMap<>(Comparator.comparingInt(Integer::parseInt));
      codes.putAll(COMMON_EXIT_CODES);
      codes.putAll(command.usageMessage().exitCodeList());
      command.usageMessage().exitCodeList(codes);
    }
    new HelpLayout(command).apply();
    line.getSubcommands().values().forEach(CommandLines::prepare);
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
