package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the output that pages quote with stored runs. {@code -Dquotes.write=true} renews it.
 *
 * <p>A quotation is a fenced block after the comment {@code output: SOURCE | from: TEXT | until:
 * TEXT}. The source is a run or a text file in {@code results/recorded}, or a command that only
 * reads. The two texts are optional, and select the first line and the one after the last.
 */
class QuotedOutputTest {
  private static final Path RECORDED = Path.of("../results/recorded");
  private static final String OUTPUT = "output.txt";
  private static final Pattern THOUSANDS = Pattern.compile("\\d+(,\\d{3})+");
  private static final Pattern QUOTATION =
      Pattern.compile(
          "(?m)^(<!-- output: (.+?)(?: \\| from: (.+?))?(?: \\| until: (.+?))?"
              + " -->\\R```\\R)(?s:.*?)^```");
  private static final Map<String, String> OUTPUTS = new HashMap<>();

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("org.ackmark.bench.cli.PageLinksTest#pages")
  void shouldNotQuoteOtherOutputThanTheStoredRunGives(Path page) throws IOException {
    String current = renewed(Files.readString(page));
    if (Boolean.getBoolean("quotes.write") && !current.equals(Files.readString(page))) {
      Files.writeString(page, current);
    }

    assertTrue(
        current.equals(Files.readString(page)), page + " is outdated; use -Dquotes.write=true");
    assertEquals(
        current.lines().filter(line -> line.strip().startsWith("<!-- output:")).count(),
        QUOTATION.matcher(current).results().count(),
        page + " has a marker without a block");
  }

  static List<Path> runs() {
    return RunDirectory.entries(RECORDED, run -> Files.exists(run.resolve(OUTPUT)));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldNotKeepOutputWhoseRatesAndCountsAreNotThoseOfItsRun(Path run) throws IOException {
    Invocation export = Invocation.of("export", run.toString(), "--format", "text");
    List<String> numbers =
        THOUSANDS
            .matcher(Files.readString(run.resolve(OUTPUT)))
            .results()
            .map(MatchResult::group)
            .toList();

    assertFalse(numbers.isEmpty());
    numbers.forEach(it -> assertTrue(export.out().contains(it), () -> it + " is not in " + export));
  }

  @Test
  void shouldNotBuryTheFirstTableAndItsAdviceInMoreThanFortyLines() {
    String run = RECORDED.resolve("store-tradeoffs").toString();
    int whereItIs = 2; // the run itself adds the lines "Results:" and "Report:"
    List<String> brief = Invocation.of("export", run, "--format", "text").out().lines().toList();
    String verbose = Invocation.of("export", run, "--format", "text", "--verbose").out();

    assertTrue(brief.size() + whereItIs <= 40, String.join("\n", brief));
    assertTrue(brief.stream().allMatch(line -> line.length() <= 80), String.join("\n", brief));
    assertTrue(find(run, brief, 0, "ackmark tune") < find(run, brief, 0, "0 (loss):"));
    assertTrue(verbose.lines().count() > 40 && verbose.contains("log: sync = "), verbose);
  }

  @Test
  void shouldNoticeAChangedWordOrAMissingLine() throws IOException {
    String readme = Files.readString(Path.of("../README.md"));
    String changed = renewed(readme).replace("unbounded", "none");

    assertNotEquals(changed, renewed(changed));
    assertThrows(
        IllegalArgumentException.class,
        () -> renewed("<!-- output: store-tradeoffs | from: no such line -->\n```\n```"));
  }

  private String renewed(String page) {
    return QUOTATION
        .matcher(page)
        .replaceAll(it ->
            Matcher.quoteReplacement(
                it.group(1) + excerpt(it.group(2), it.group(3), it.group(4)) + "\n```"));
  }

  private String excerpt(String source, String from, String until) {
    List<String> lines = OUTPUTS.computeIfAbsent(source, this::output).lines().toList();
    int first = from == null ? 0 : find(source, lines, 0, from);
    int end = until == null ? lines.size() : find(source, lines, first + 1, until);
    return String.join("\n", lines.subList(first, end)).stripTrailing();
  }

  private static int find(String source, List<String> lines, int start, String text) {
    return IntStream.range(start, lines.size())
        .filter(i -> lines.get(i).contains(text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("text=" + text + ", is not in " + source));
  }

  private String output(String source) {
    if (!source.startsWith("ackmark ")) {
      try {
        return Files.readString(
            RECORDED.resolve(source.endsWith(".txt") ? source : source + "/" + OUTPUT));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    List<String> words =
        new ArrayList<>(List.of(source.replaceAll("(?<=[ =])results/", "../results/").split(" ")));
    words.removeFirst();
    switch (words.getFirst()) {
      case "gate", "compare" -> words.add("--out=" + folder.resolve("out.json"));
      // Without it, a developer's own measurements would be shown too.
      case "systems" -> words.add("--out=src/main/resources/org/ackmark/bench/systems/measured");
      default -> {}
    }
    Invocation call = Invocation.of(words.toArray(String[]::new));
    assertFalse(call.out().isBlank(), call::toString);
    return call.out().replace("../results/", "results/");
  }
}
