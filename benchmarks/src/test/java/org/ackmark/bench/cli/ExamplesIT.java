package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Pastes each example of the help and of the pages into a shell, and parses the words that arrive.
 * Where the command has a dry run, and the example needs no file, host or root, that is run too.
 */
class ExamplesIT {
  /** Options whose folders the test replaces by its own. */
  private static final List<String> PLACES = List.of("--dir", "--out");

  /** Options that need git, root, a driver or the logs of other projects. */
  private static final List<String> NEED_MORE =
      List.of("--against", "--namespaces", "--fs", "--exec", "--log");

  @TempDir Path folder;

  private final Set<List<String>> dryRuns = new HashSet<>();

  @Test
  void shouldNotShowAnExampleThatFailsWhenPasted() throws Exception {
    Set<Example> examples = new LinkedHashSet<>();
    footers(program()).forEach(footer -> examples.addAll(Example.in(footer)));
    int ofHelp = examples.size();
    for (Path page : PageLinksTest.pages()) {
      examples.addAll(Example.in(Files.readString(page)));
    }

    List<String> failures = new ArrayList<>();
    for (Example example : examples) {
      failure(example).ifPresent(why -> failures.add(example.line() + ": " + why));
    }

    assertEquals("", String.join("\n", failures));
    String counts = ofHelp + " of the help, " + examples.size() + " in all, dry " + dryRuns.size();
    assertTrue(ofHelp > 50 && examples.size() > ofHelp + 50 && dryRuns.size() > 20, counts);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Example: ackmark check etcd --slo p99<5ms        | the shell says",
        "ackmark explain --for rate>2k/s                  | the shell says",
        "./ackmark load --slo 'p99<2ms                    | the shell says",
        "Try `./ackmark doctor --quick` first.            | --quick",
        "ackmark doctor && ackmark gate                   | RUN",
        "ackmark jmh -t many                              | many",
        "./ackmark run quick -p blocs=2 --dir /mnt/disk/a | blocs"
      })
  void shouldNoticeAnExampleThatFails(String text, String why) throws Exception {
    String failure = failure(Example.in(text).getFirst()).orElseThrow();
    assertTrue(failure.contains(why), failure);
  }

  private static CommandLine program() {
    return new CommandLines(Ackmark.class, new Terminal(System.out, System.err, List.of()))
        .create();
  }

  private static Stream<String> footers(CommandLine line) {
    return Stream.concat(
        Stream.of(String.join("\n", line.getCommandSpec().usageMessage().footer())),
        line.getSubcommands().values().stream().flatMap(ExamplesIT::footers));
  }

  private Optional<String> failure(Example example) throws IOException, InterruptedException {
    try {
      for (List<String> words : example.calls(Files.createTempDirectory(folder, "shell"))) {
        check(words, example.asRoot());
      }
      return Optional.empty();
    } catch (IllegalArgumentException | ParameterException | CommandLineOptionException e) {
      return Optional.of(e.getMessage());
    }
  }

  private void check(List<String> words, boolean asRoot) throws CommandLineOptionException {
    if (words.getFirst().equals("jmh")) {
      var _ = new CommandLineOptions(words.stream().skip(1).toArray(String[]::new));
      return;
    }
    CommandLine command =
        program().parseArgs(words.toArray(String[]::new)).asCommandLineList().getLast();
    if (!asRoot && canRunDry(command.getParseResult())) {
      runDry(dryWords(words));
    }
  }

  private static boolean canRunDry(ParseResult parsed) {
    boolean needsFile =
        parsed.matchedOptions().stream()
            .filter(option -> !PLACES.contains(option.longestName()))
            .anyMatch(option -> option.auxiliaryTypes()[0] == Path.class);
    boolean needsProfile =
        parsed.matchedPositionals().stream()
            .flatMap(parameter -> parameter.originalStringValues().stream())
            .anyMatch(profile -> profile.matches("peers|stores") || profile.endsWith(".yaml"));
    return parsed.commandSpec().findOption("--dry-run") != null
        && !needsFile
        && !needsProfile
        && NEED_MORE.stream().noneMatch(parsed::hasMatchedOption);
  }

  private List<String> dryWords(List<String> example) {
    List<String> words = new ArrayList<>(example);
    for (String place : PLACES) {
      int at = words.indexOf(place);
      if (at >= 0) {
        words.subList(at, at + 2).clear();
      }
    }
    words.remove("--dry-run");
    words.addAll(List.of("--dry-run", "--dir", folder.resolve("data").toString()));
    return words;
  }

  private void runDry(List<String> words) {
    if (!dryRuns.add(words)) {
      return;
    }
    Invocation run = Invocation.of(words.toArray(String[]::new));
    // the doctor's verdict is about this machine, and comes after the plan
    if (run.code() != ExitCode.OK.code() && run.code() != ExitCode.REFUSED.code()) {
      throw new IllegalArgumentException("the dry run says: " + run.err());
    }
  }
}
