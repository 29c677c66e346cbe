package org.ackmark.bench.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.HelpLayout;
import org.ackmark.bench.command.UsualArguments;
import org.ackmark.results.text.Wrapping;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** Answers {@code -h} within one screen, and runs every other command line as usual. */
final class BriefHelp implements IExecutionStrategy {
  private static final int LINES = 23; // and the prompt
  private static final int NAME_COLUMNS = 22;

  @Override
  public int execute(ParseResult parsed) {
    CommandLine last = parsed.asCommandLineList().getLast();

    if (!last.isUsageHelpRequested() || !parsed.originalArgs().contains("-h")) {
      return new RunLast().execute(parsed);
    }
    lines(last).forEach(last.getOut()::println);
    return ExitCode.OK.code();
  }

  private static List<String> lines(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    int width = command.usageMessage().width();
    List<String> lines = new ArrayList<>(line.getHelp().fullSynopsis().lines().toList());
    lines.addAll(Wrapping.lines(CommandList.summary(command), width, 0));
    lines.addAll(line.getSubcommands().isEmpty() ? List.of("") : CommandList.brief(command));

    List<String> end = new ArrayList<>(List.of(""));
    Stream.of(command.usageMessage().footer())
        .filter(text -> text.startsWith("Example:"))
        .forEach(text -> end.add(text.replace("%%", "%")));
    String all = command.subcommands().isEmpty() ? "options, more examples" : "commands";
    end.add("All %s and exit codes: %s --help".formatted(all, command.qualifiedName()));

    for (ArgSpec argument : UsualArguments.of(command)) {
      List<String> entry =
          Wrapping.beside(
              ("  %-" + NAME_COLUMNS + "s ").formatted(HelpLayout.name(argument)),
              UsualArguments.gist(argument),
              width);
      if (lines.size() + entry.size() + end.size() > LINES) {
        break;
      }
      lines.addAll(entry);
    }
    lines.addAll(end);
    return lines;
  }
}
