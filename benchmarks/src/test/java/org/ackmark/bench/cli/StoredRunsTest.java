package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Gives each kind of stored run, with each ending, to each command line that reads runs. */
class StoredRunsTest {
  private static final String RELEASED = "src/test/resources/released/";
  private static final List<RunReading> READINGS = RunReading.all();
  private static final Pattern FOR_PROGRAMMERS =
      Pattern.compile(
          "[a-zO]Exception|unexpected error|stack"
              + " trace|Optional[\\[.]|(?<![\\w\"])(NaN|Infinity)\\b|(?<!\": )\\bnull\\b");

  @TempDir private Path folder;

  static Stream<String> kinds() {
    return Stream.concat(
        Stream.of(Path.of(RELEASED, "runs").toFile().list())
            .sorted()
            .map(name -> RELEASED + "runs/" + name),
        Stream.of(
            RELEASED + "run",
            RELEASED + "losses/driver",
            RELEASED + "losses/logs",
            RELEASED + "losses/systems",
            RELEASED + "versions/63a94d8b",
            RELEASED + "versions/1.0.0",
            RELEASED + "versions/1.1.0",
            RELEASED + "versions/1.3.0"));
  }

  @Tag("deep")
  @Timeout(300)
  @ParameterizedTest
  @MethodSource("kinds")
  void shouldAnswerInEveryFormHoweverARunEnded(String kind) throws IOException {
    List<String> faults = new ArrayList<>();
    Set<List<String>> seen = new HashSet<>(); // an ending may leave this kind of run as it was
    for (RunEnding ending : RunEnding.all()) {
      Path run = copy(Path.of(kind));
      ending.edit().apply(run);
      if (seen.add(texts(run))) {
        faults.addAll(faults(run, ending));
      }
    }
    assertEquals("", String.join("\n", faults));
  }

  @Test
  void shouldNotMissACommandThatReadsRuns() {
    assertEquals(
        Set.of("compare", "export", "gate", "history", "machines", "promote", "report"),
        READINGS.stream().map(each -> each.command().name()).collect(Collectors.toSet()));
  }

  @Test
  void shouldNoticeEachKindOfBadAnswer() {
    RunReading json =
        READINGS.stream()
            .filter(each -> each.toString().equals("gate RUN --json"))
            .findFirst()
            .orElseThrow();
    assertEquals(Optional.empty(), fault(json, new Invocation(0, "{}", ""), List.of()));
    assertTrue(fault(json, new Invocation(0, "{}", ""), List.of("p99 null ms")).isPresent());
    for (Invocation bad :
        List.of(
            new Invocation(4, "{}", ""),
            new Invocation(0, "{} done", ""),
            new Invocation(0, "", "done"),
            new Invocation(2, "", ""),
            new Invocation(5, "", "NoSuchElementException"))) {
      assertTrue(fault(json, bad, List.of()).isPresent(), bad::toString);
    }
  }

  private List<String> faults(Path run, RunEnding ending) throws IOException {
    List<String> faults = new ArrayList<>();
    Map<String, Integer> codes = new HashMap<>();
    for (RunReading reading : READINGS) {
      Path out = Files.createTempDirectory(folder, "out").resolve("out");
      Invocation answer = reading.of(run, out);
      String command = reading.command().name();
      List<String> written =
          texts(
              answer.out().startsWith("Report: ")
                  ? Path.of(answer.out().replace("Report: ", "").strip())
                  : out);
      Consumer<String> found = fault -> faults.add(ending.name() + ", " + reading + ": " + fault);
      fault(reading, answer, written).ifPresent(found);
      if (!command.matches("export|report")
          && codes.computeIfAbsent(reading.input(), _ -> answer.code()) != answer.code()) {
        found.accept("the form changes the exit code: " + answer);
      }
      if (!ending.measured() && answer.code() == 0 && command.matches("gate|compare|promote")) {
        found.accept("passes without a measurement");
      }
      if (!ending.name().startsWith("killed")
          && answer.code() != 0
          && reading.toString().matches("report RUN|export .* (text|markdown)")) {
        found.accept("does not show the run: " + answer.err());
      }
      if (ending.name().equals("run INTERRUPTED")
          && answer.code() == 0
          && command.matches("report|export")
          && !(answer + written.toString()).contains("nterrupted")) {
        found.accept("hides the interruption");
      }
    }
    return faults;
  }

  private static Optional<String> fault(
      RunReading reading, Invocation answer, List<String> written) {
    String all = answer.out() + answer.err() + String.join("\n", written);
    Matcher word = FOR_PROGRAMMERS.matcher(all);
    if (word.find()) {
      return Optional.of(
          all.substring(Math.max(0, word.start() - 60), Math.min(all.length(), word.end() + 100)));
    }
    if (!reading
        .command()
        .usageMessage()
        .exitCodeList()
        .containsKey(String.valueOf(answer.code()))) {
      return Optional.of("the help lacks the exit code " + answer.code());
    }
    boolean refused = answer.out().isEmpty() && answer.code() != 0;
    if (reading.output().contains("--json") && !refused && !isJson(answer.out())) {
      return Optional.of("no JSON: " + answer.out());
    }
    return all.isBlank() ? Optional.of("no answer") : Optional.empty();
  }

  private static boolean isJson(String text) {
    try {
      return new JsonMapper()
          .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(text)
          .isContainer();
    } catch (JacksonException e) {
      return false;
    }
  }

  /** Returns the content of the files at or below a path, without the scripts of a page. */
  private static List<String> texts(Path path) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files = Files.exists(path) ? Files.walk(path) : Stream.empty()) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        texts.add(Files.readString(file).replaceAll("(?s)<script.*?</script>|\"\\w+\":null", ""));
      }
    }
    return texts;
  }

  /** Copies a run without its histograms, and only as many blocks as its verdict needs. */
  private Path copy(Path source) throws IOException {
    Path run = Files.createDirectory(Files.createTempDirectory(folder, "runs").resolve("run"));
    String blocks = source.toString().endsWith("gate") ? "[0-7]" : "[0-2]";
    for (String name : source.toFile().list((_, each) -> each.matches(".*\\.(jsonl?|yaml)"))) {
      List<String> lines = new ArrayList<>(Files.readAllLines(source.resolve(name)));
      lines.removeIf(
          line -> name.endsWith(".jsonl") && !line.matches(".*\"block\":" + blocks + ",.*"));
      Files.write(run.resolve(name), lines);
    }
    return run;
  }
}
