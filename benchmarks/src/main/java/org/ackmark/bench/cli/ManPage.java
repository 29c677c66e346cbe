package org.ackmark.bench.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ackmark.bench.command.OptionGroup;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the help of one command as a manual page in man(7) format. */
record ManPage(CommandSpec command) {
  /** Returns a name such as {@code ackmark-quorum-run}. */
  String name() {
    return command.qualifiedName("-");
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(".TH " + name().toUpperCase(Locale.ROOT) + " 1 \"\" Ackmark");
    lines.addAll(List.of(".nh", ".ad l")); // no hyphens in options and names of files
    lines.addAll(List.of(".SH NAME", escaped(name() + " - " + CommandList.summary(command))));
    lines.addAll(List.of(".SH SYNOPSIS", escaped(synopsis()), ".SH DESCRIPTION"));
    for (String paragraph : command.usageMessage().description()) {
      lines.add(paragraph.isEmpty() ? ".PP" : escaped(paragraph));
    }
    addArguments(lines);
    addSubcommands(lines);
    addFooter(lines);
    addExitCodes(lines);
    if (command.parent() != null) {
      lines.addAll(List.of(".SH SEE ALSO", new ManPage(command.parent()).reference()));
    }
    return String.join("\n", lines) + "\n";
  }

  private String reference() {
    return ".BR " + escaped(name()) + " (1)";
  }

  private String synopsis() {
    StringBuilder text = new StringBuilder(command.qualifiedName() + " [OPTION]...");
    for (ArgSpec parameter : command.positionalParameters()) {
      String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
      text.append(parameter.arity().min() == 0 ? " [" + label + "]" : " " + label);
    }
    return text + (command.subcommands().isEmpty() ? "" : " COMMAND");
  }

  private void addArguments(List<String> lines) {
    if (!command.args().isEmpty()) {
      lines.add(".SH OPTIONS");
    }
    addEntries(lines, command.positionalParameters());
    for (OptionGroup group : OptionGroup.of(command)) {
      if (!group.heading().equals(OptionGroup.USUAL)) {
        lines.add(".SS " + escaped(group.heading()));
      }
      addEntries(lines, group.options());
    }
  }

  private static void addEntries(List<String> lines, List<? extends ArgSpec> arguments) {
    for (ArgSpec argument : arguments) {
      String names = argument instanceof OptionSpec option ? String.join(", ", option.names()) : "";
      String value = argument.arity().max() > 0 ? " " + argument.paramLabel() : "";
      lines.addAll(List.of(".TP", ".B " + escaped((names + value).strip())));
      lines.add(escaped(String.join(" ", argument.description())));
    }
  }

  private void addSubcommands(List<String> lines) {
    if (!command.subcommands().isEmpty()) {
      lines.add(".SH COMMANDS");
    }
    for (var each : command.subcommands().values()) {
      CommandSpec spec = each.getCommandSpec();
      lines.addAll(List.of(".TP", new ManPage(spec).reference()));
      lines.add(escaped(CommandList.summary(spec)));
    }
  }

  /** Examples and lists keep their lines; other text is filled. */
  private void addFooter(List<String> lines) {
    lines.add(".SH NOTES");
    for (String line : command.usageMessage().footer()) {
      if (line.startsWith(" ") || line.startsWith("Example:")) {
        lines.addAll(List.of(".nf", escaped(line), ".fi"));
      } else {
        lines.add(line.isEmpty() ? ".PP" : escaped(line));
      }
    }
  }

  private void addExitCodes(List<String> lines) {
    Map<String, String> codes = command.usageMessage().exitCodeList();
    if (!codes.isEmpty()) {
      lines.add(".SH EXIT STATUS");
    }
    codes.forEach((code, meaning) -> lines.addAll(List.of(".TP", ".B " + code, escaped(meaning))));
  }

  /**
   * Escapes text so that roff does not parse it as a request, and so that quotes and hyphens can be
   * pasted into a shell.
   */
  static String escaped(String help) {
    StringBuilder text = new StringBuilder(help.startsWith(".") ? "\\&" : "");
    help.replace("%%", "%")
        .codePoints()
        .forEach(letter ->
            text.append(
                switch (letter) {
                  case '\\' -> "\\e";
                  case '-' -> "\\-";
                  case '\'' -> "\\(aq";
                  case '"' -> "\\(dq";
                  case '~' -> "\\(ti";
                  default ->
                      letter < 128
                          ? Character.toString(letter)
                          : String.format(Locale.ROOT, "\\[u%04X]", letter);
                }));
    return text.toString();
  }
}
