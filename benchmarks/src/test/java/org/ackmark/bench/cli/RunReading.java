package org.ackmark.bench.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A command line that reads a stored run. All are derived from the definitions of the commands.
 *
 * @param input the command and its arguments; {@code RUN}, {@code RUNS} and {@code OUT} stand for
 *     paths
 * @param output the options that choose the form of the answer
 */
record RunReading(CommandSpec command, String input, String output) {
  private static final ByteArrayOutputStream OUT = new ByteArrayOutputStream();
  private static final ByteArrayOutputStream ERR = new ByteArrayOutputStream();

  /** They share one parser, because making it takes longer than most commands. */
  static List<RunReading> all() {
    Terminal terminal =
        new Terminal(
            new PrintStream(OUT, true, StandardCharsets.UTF_8),
            new PrintStream(ERR, true, StandardCharsets.UTF_8),
            List.of());
    return below(new CommandLines(Ackmark.class, terminal).create()).toList();
  }

  private static Stream<RunReading> below(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    String name = command.qualifiedName().replaceFirst("ackmark ", "");
    String store =
        command.findOption("--to") == null || command.findOption("--to").hidden()
            ? ""
            : " --to OUT";
    return Stream.concat(
        line.getSubcommands().values().stream().flatMap(RunReading::below),
        command.args().stream()
            .flatMap(argument -> inputs(command, argument))
            .flatMap(input ->
                outputs(command)
                    .map(output -> new RunReading(command, name + input + store, output))));
  }

  private static Stream<String> inputs(CommandSpec command, ArgSpec argument) {
    boolean run = argument.paramLabel().endsWith("RUN");
    if (argument instanceof OptionSpec option) { // --resume would measure
      return run && !option.longestName().equals("--resume")
          ? Stream.of(" " + option.longestName() + " RUN")
          : Stream.empty();
    }
    if (!run) {
      return argument.description()[0].contains("contains the runs")
          ? Stream.of(" RUNS")
          : Stream.empty();
    }
    if (command.findOption("--baseline") != null) {
      return Stream.of(" RUN", " RUN --baseline RUNS");
    }
    return argument.arity().max() > 1 && argument.description()[0].contains(" two ")
        ? Stream.of(" RUN", " RUN RUN")
        : Stream.of(" RUN");
  }

  private static Stream<String> outputs(CommandSpec command) {
    List<String> outputs = new ArrayList<>();
    OptionSpec format = command.findOption("--format");
    if (format != null) {
      String listed = format.description()[0].replaceAll("^.*?: | \\(.*?\\)|\\..*", "");
      Object[] values =
          format.type().isEnum() ? format.type().getEnumConstants() : listed.split(", | or ");
      for (Object value : values) {
        outputs.add(" --out OUT --format " + value.toString().toLowerCase(Locale.ROOT));
      }
    }
    if (format == null || !format.required()) {
      outputs.add("");
      for (OptionSpec option : command.options()) {
        if (option.longestName().equals("--json")) {
          outputs.add(" --json");
        } else if (option.description()[0].startsWith("Also write")) {
          outputs.add(" " + option.longestName() + " OUT");
        }
      }
    }
    return outputs.stream();
  }

  Invocation of(Path run, Path out) {
    Map<String, Object> paths = Map.of("RUN", run, "RUNS", run.getParent(), "OUT", out);
    OUT.reset();
    ERR.reset();
    int code =
        command
            .root()
            .commandLine()
            .execute(
                Stream.of(toString().split(" "))
                    .map(word -> paths.getOrDefault(word, word).toString())
                    .toArray(String[]::new));
    return new Invocation(
        code, OUT.toString(StandardCharsets.UTF_8), ERR.toString(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return input + output;
  }
}
