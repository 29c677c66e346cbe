package org.ackmark.bench.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.Guesses;
import org.ackmark.bench.input.NearestName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Says what a user probably meant by an option or a word that a command does not have. */
record UnknownWord(CommandSpec command) {
  /** An option of a specialist's command would be a misleading hint. */
  private static final List<String> MAIN_COMMANDS = List.of("run", "load", "tune", "crash");

  /** Options of other tools that are parsed as one of ours, and then fail for their value. */
  private static final Map<String, String> MISREAD =
      Map.of(
          "--threads[ =][0-9,]+", "For a number of threads, use --writers.",
          "--sync[ =][01]", "For writes with O_DSYNC, use --variant dsync.",
          "-p ?variant=\\S+", "To choose a log, use --variant.",
          "-prof( \\S+)?", "JMH's profilers work with 'ackmark jmh'.");

  /** Returns hints for a command line that was refused. */
  static List<String> misread(List<String> words) {
    String line = " " + String.join(" ", words) + " ";
    return MISREAD.entrySet().stream()
        .filter(entry -> Pattern.compile(" " + entry.getKey() + " ").matcher(line).find())
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  String sentence(String word) {
    if (word.startsWith("-")) {
      // Only a short option has a value attached without a sign, as in -c8.
      String name = word.replaceFirst("=.*|(?<=^-[A-Za-z])[0-9].*", "");
      return "unknown option '" + name + "'; " + optionHint(name);
    }
    return command.subcommands().isEmpty()
        ? "unexpected argument '" + word + "'"
        : "unknown command '" + word + "'; " + commandHint(word);
  }

  private String optionHint(String name) {
    // JMH writes long options with one hyphen.
    List<String> meanings =
        Stream.concat(
                Stream.of(name, "-" + name).flatMap(it -> Guesses.meanings(it).stream()),
                Stream.of(name))
            .toList();
    return meanings.stream()
        .flatMap(meant -> here(meant).stream())
        .findFirst()
        .map(UnknownWord::question)
        .or(() -> elsewhere(name, name))
        .or(() -> meanings.stream().flatMap(meant -> elsewhere(name, meant).stream()).findFirst())
        .or(() -> NearestName.of(name, longOptions()).map(UnknownWord::question))
        .orElseGet(this::usualOptions);
  }

  /** Returns a meaning as it is typed after this command; empty if it does not apply to it. */
  private Optional<String> here(String meant) {
    String[] words = meant.split(" ", 2);
    if (words.length > 1 && command.qualifiedName().equals(program() + " " + words[0])) {
      return Optional.of(words[1].startsWith("-") ? words[1] : program() + " " + meant);
    }
    return has(command, words[0]) ? Optional.of(meant) : Optional.empty();
  }

  private Optional<String> elsewhere(String typed, String meant) {
    String first = meant.split(" ", 2)[0];
    if (!first.startsWith("-")) {
      return Optional.of(question(program() + " " + meant));
    }
    CommandSpec all = // the parser may have only the command that was named
        command.userObject() instanceof AckmarkCommand own
            ? own.commandLines.create().getCommandSpec()
            : command.root();
    List<String> owners =
        MAIN_COMMANDS.stream()
            .filter(name ->
                Optional.ofNullable(all.subcommands().get(name))
                    .filter(line -> has(line.getCommandSpec(), first))
                    .isPresent())
            .map(name -> "'" + program() + " " + name + "'")
            .limit(2)
            .toList();
    return owners.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (first.equals(typed) ? "it belongs to " : "the nearest is " + first + ", of ")
                + String.join(" and ", owners));
  }

  private String usualOptions() {
    List<String> usual =
        UsualArguments.of(command).stream()
            .filter(OptionSpec.class::isInstance)
            .map(ErrorPrinter::name)
            .toList();
    return !command.subcommands().isEmpty()
        ? "name a command first"
        : usual.isEmpty()
            ? "this command needs none"
            : "the usual ones are " + String.join(", ", usual);
  }

  private String commandHint(String word) {
    List<String> commands = List.copyOf(command.subcommands().keySet());
    if (command.parent() != null) {
      return NearestName.hint(word, commands);
    }
    return Guesses.meanings(word).stream()
        .filter(meant -> commands.contains(meant.split(" ", 2)[0]))
        .findFirst()
        .or(() -> NearestName.of(word, commands))
        .or(() -> Optional.of("jmh " + word).filter(_ -> word.contains("Benchmark")))
        .map(UnknownWord::question)
        .orElse("start with one of " + String.join(", ", MAIN_COMMANDS));
  }

  private List<String> longOptions() {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .map(OptionSpec::longestName)
        .filter(name -> name.startsWith("--"))
        .toList();
  }

  private static boolean has(CommandSpec command, String option) {
    OptionSpec found = command.optionsMap().get(option);
    return found != null && !found.hidden();
  }

  private String program() {
    return command.root().name();
  }

  private static String question(String meant) {
    return "did you mean '" + meant + "'?";
  }
}
