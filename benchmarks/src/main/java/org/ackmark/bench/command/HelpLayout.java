package org.ackmark.bench.command;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.text.Wrapping;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the help of a command so that lines break only at spaces. The default layout of picocli
 * would also break a line inside a word such as {@code tuned.yaml} or {@code 20k/s}.
 */
public record HelpLayout(CommandSpec command) {
  private static final int NAME_COLUMNS = 22;
  private static final int CODE_COLUMNS = 3;

  void apply() {
    UsageMessageSpec usage = command.usageMessage();
    usage.abbreviateSynopsis(true);
    Map<String, IHelpSectionRenderer> sections = usage.sectionMap();
    sections.put(SECTION_KEY_DESCRIPTION, _ -> text(paragraphs(usage.description())) + "\n");
    sections.put(SECTION_KEY_PARAMETER_LIST, help -> list(help, command.positionalParameters()));
    sections.put(SECTION_KEY_OPTION_LIST, this::options);
    sections.remove(SECTION_KEY_EXIT_CODE_LIST); // they follow the examples
    sections.put(
        SECTION_KEY_FOOTER, _ -> text(Stream.concat(paragraphs(usage.footer()), exitCodes())));
  }

  private String options(Help help) {
    return OptionGroup.of(command).stream()
        .map(group -> group.heading() + ":\n" + list(help, group.options()))
        .collect(
            Collectors.joining("\n", command.positionalParameters().isEmpty() ? "" : "\n", ""));
  }

  private String list(Help help, List<? extends ArgSpec> arguments) {
    return text(arguments.stream().filter(it -> !it.hidden()).flatMap(it -> entry(help, it)));
  }

  private Stream<String> entry(Help help, ArgSpec argument) {
    String name = name(argument);
    String required = argument.isOption() && argument.required() ? " Required." : "";
    String meaning = printed(String.join(" ", argument.description())) + required;
    List<String> lines = new ArrayList<>(Wrapping.definition("", NAME_COLUMNS, meaning, width()));
    String begin = "  " + help.colorScheme().optionText(name);
    if (name.length() > NAME_COLUMNS) {
      lines.addFirst(begin);
    } else {
      lines.set(0, begin + lines.getFirst().substring(2 + name.length()));
    }
    return lines.stream();
  }

  /** Returns an argument as it is typed, such as {@code --dir DIR}. */
  public static String name(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
      return String.join(", ", option.names()) + value;
    }
    return argument.paramLabel();
  }

  /** Examples and tables stay as they are, so that an example can be pasted. */
  private Stream<String> paragraphs(String[] texts) {
    return Stream.of(texts)
        .map(HelpLayout::printed)
        .flatMap(line ->
            line.length() <= width() || line.startsWith(" ") || line.startsWith("Example:")
                ? Stream.of(line)
                : Wrapping.lines(line, width(), 0).stream());
  }

  private Stream<String> exitCodes() {
    List<String> lines = new ArrayList<>();
    Map<String, String> codes = command.usageMessage().exitCodeList();
    codes.forEach((code, meaning) -> {
      String number = " ".repeat(CODE_COLUMNS - code.length()) + code;
      lines.addAll(Wrapping.definition(number, CODE_COLUMNS, printed(meaning), width()));
    });
    return lines.isEmpty()
        ? Stream.empty()
        : Stream.concat(Stream.of("", "Exit codes:"), lines.stream());
  }

  private int width() {
    return command.usageMessage().width();
  }

  /** Picocli treats each text of the help as a format. */
  private static String printed(String format) {
    return format.replace("%%", "%");
  }

  private static String text(Stream<String> lines) {
    return lines.map(line -> line + "\n").collect(Collectors.joining());
  }
}
