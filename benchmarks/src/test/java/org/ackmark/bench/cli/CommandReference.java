package org.ackmark.bench.cli;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.command.OptionGroup;
import org.ackmark.results.text.Wrapping;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the help of all commands as one page of Markdown. */
final class CommandReference {
  private static final String HEAD =
      """
      # Commands

      <!-- Generated from the commands' help by CommandReferenceTest. CONTRIBUTING.md says how. -->

      `ackmark COMMAND --help` prints the same. Every command but `jmh` also takes `--verbose`, which
      shows details and the stack trace of a failure.

      """;

  private static final List<String> IN_EVERY_COMMAND = List.of("--help", "--verbose");

  /** The command that first showed each table row. Later commands link to it. */
  private final Map<String, CommandSpec> firstUse = new HashMap<>();

  private CommandReference() {}

  static String of(CommandLine program) {
    List<CommandSpec> commands = withSubcommands(program).toList();
    return HEAD
        + commands.stream().skip(1).map(CommandReference::link).collect(Collectors.joining(" ·\n"))
        + "\n"
        + commands.stream().map(new CommandReference()::section).collect(Collectors.joining());
  }

  private static Stream<CommandSpec> withSubcommands(CommandLine line) {
    return Stream.concat(
        Stream.of(line.getCommandSpec()),
        line.getSubcommands().values().stream().flatMap(CommandReference::withSubcommands));
  }

  private static String link(CommandSpec command) {
    String name = command.qualifiedName();
    return "[%s](#%s)".formatted(name.replaceFirst("^ackmark ", ""), name.replace(' ', '-'));
  }

  private String section(CommandSpec command) {
    StringBuilder text = new StringBuilder("\n## " + command.qualifiedName() + "\n\n");
    text.append(prose(command.usageMessage().description())).append('\n');
    text.append(arguments(command));
    String footer =
        Stream.concat(Stream.of(command.usageMessage().footer()), exitCodes(command))
            .flatMap(CommandReference::wrapped)
            .collect(Collectors.joining("\n"))
            .strip();
    return footer.isEmpty() ? text.toString() : text + "\n```\n" + footer + "\n```\n";
  }

  private String arguments(CommandSpec command) {
    StringBuilder rows = new StringBuilder();
    Map<String, StringJoiner> repeated = new LinkedHashMap<>();
    for (ArgSpec argument :
        Stream.<ArgSpec>concat(command.positionalParameters().stream(), options(command))
            .toList()) {
      String row = "| `" + name(argument) + "` | " + prose(argument.description()) + " |\n";
      CommandSpec first = firstUse.putIfAbsent(row, command);
      if (first == null) {
        rows.append(row);
      } else {
        String name =
            argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        repeated.computeIfAbsent(link(first), _ -> new StringJoiner(", ")).add("`" + name + "`");
      }
    }
    repeated.forEach((link, names) -> rows.append("| " + names + " | See " + link + ". |\n"));
    return rows.isEmpty() ? "" : "\n| argument | meaning |\n|---|---|\n" + rows;
  }

  private static Stream<String> exitCodes(CommandSpec command) {
    List<String> lines =
        command.usageMessage().exitCodeList().entrySet().stream()
            .map(code -> "%5s  %s".formatted(code.getKey(), code.getValue()))
            .toList();
    return lines.isEmpty()
        ? Stream.empty()
        : Stream.concat(Stream.of("", "Exit codes:"), lines.stream());
  }

  private static Stream<OptionSpec> options(CommandSpec command) {
    return OptionGroup.of(command).stream()
        .flatMap(group -> group.options().stream())
        .filter(option -> !IN_EVERY_COMMAND.contains(option.longestName()));
  }

  private static String name(ArgSpec argument) {
    String value = argument.arity().max() > 0 ? " " + argument.paramLabel() : "";
    String name = argument instanceof OptionSpec option ? String.join(", ", option.names()) : "";
    return (name + value).strip().replace("|", "\\|");
  }

  private static Stream<String> wrapped(String line) {
    String text = printed(line);
    return text.length() <= 80 ? Stream.of(text) : Wrapping.lines(text, 80, 0).stream();
  }

  /** Escapes what Markdown would take for a table's border, a tag or emphasis. */
  private static String prose(String... lines) {
    return printed(String.join(" ", lines)).replaceAll("[|<*]", "\\\\$0");
  }

  /** The parser treats each text of the help as a format. */
  private static String printed(String format) {
    return format.replace("%%", "%");
  }
}
