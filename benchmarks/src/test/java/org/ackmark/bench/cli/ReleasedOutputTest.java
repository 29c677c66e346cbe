package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/**
 * Compares the output for a stored run of each kind with {@code released/expected}. Exports and the
 * fields of JSON may only grow. Text for people may change on purpose: {@code
 * -Dreleased.write=true} rewrites it, and creates the frozen files that do not exist yet.
 */
class ReleasedOutputTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final boolean WRITE = Boolean.getBoolean("released.write");

  enum Kind {
    LOCAL(RELEASED + "/runs/local", "run quick"),
    REPLICATED(RELEASED + "/runs/replicated", "run quorum"),
    STORE(RELEASED + "/runs/stores", "run"),
    BUILDS(RELEASED + "/runs/builds", "run gate"),
    LOAD(RELEASED + "/runs/load", "load --rate 1000/s --rate 2000/s --time 2s"),
    TUNE(RELEASED + "/runs/tune", "tune"),
    CRASH(RELEASED + "/losses/driver", "crash");

    private final String directory;
    private final String command;

    Kind(String directory, String command) {
      this.directory = directory;
      this.command = command;
    }

    /** A part of each long run is enough, and keeps the expected files small. */
    boolean keeps(String observation) {
      return switch (this) {
        case STORE ->
            observation.contains("\"variant\":\"group\"")
                && !observation.contains("\"keys\":1000000");
        case BUILDS -> observation.matches(".*\"block\":[0-7],.*");
        default -> true;
      };
    }

    Path expected(String file) {
      return RELEASED.resolve("expected", name().toLowerCase(Locale.ROOT), file);
    }
  }

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void shouldNotChangeTextUnnoticed(Kind kind) throws Exception {
    Path run = copy(kind);
    String terminal = CommandEnding.of(run, kind.command.split(" "));
    assertText(kind.expected("terminal.txt"), terminal.replace(run.toString(), "RUN"));
    String again = Invocation.of("report", run.toString(), "--format", "text").out();
    assertTrue(!again.isEmpty() && terminal.startsWith(again), again);
    Path page = run.resolve(Report.FILE);
    if (kind == Kind.CRASH) {
      Report.write(List.of(run), page);
    }
    assertText(kind.expected("report.txt"), textOf(Files.readString(page)));
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotLoseAFieldOfAResult(Kind kind) throws Exception {
    String json = CommandEnding.of(copy(kind), (kind.command + " --json").split(" "));
    assertFrozen(kind.expected("result.fields"), Additions.fields(json));
  }

  @ParameterizedTest
  @CsvSource({
    "BUILDS, gate",
    "BUILDS, compare",
    "LOCAL, machines",
    "STORE, machines",
    "TUNE, machines"
  })
  void shouldNotLoseAFieldOfAnAnalysis(Kind kind, String command) throws IOException {
    Invocation analysis = Invocation.of(command, copy(kind).toString(), "--json");
    assertFalse(analysis.out().isEmpty(), analysis::err);
    assertFrozen(kind.expected(command + ".fields"), Additions.fields(analysis.out()));
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "CRASH")
  void shouldNotChangeAnExport(Kind kind) throws IOException {
    Path run = copy(kind);
    Path out = Files.createDirectory(folder.resolve("out"));
    for (String format : List.of("jmh", "benchfmt", "bmf", "gha", "otava")) {
      List<String> words =
          new ArrayList<>(
              List.of("export", run.toString(), "--format", format, "--out", out.toString()));
      words.add(kind == Kind.BUILDS ? "--arm=base" : "--include-doubtful");
      Invocation export = Invocation.of(words.toArray(String[]::new));
      assertEquals(0, export.code(), export::err);
    }
    Path expected = kind.expected("export");
    for (String name : (Files.exists(expected) ? expected : out).toFile().list()) {
      assertFrozen(expected.resolve(name), Files.readString(out.resolve(name)));
    }
  }

  @Test
  void shouldNoticeAChangeButNoAddition() throws IOException {
    String released = "{\"a\":[{\"b\":1}]}";
    String more = "{\"a\":[{\"a\":0,\"b\":1},{}]}";
    assertEquals(List.of(), Additions.lostValues(released, more));
    assertEquals(List.of(".a[0].b 1"), Additions.lostValues(released, released.replace('1', '2')));
    String fields = Additions.fields(released);
    assertEquals(List.of(), Additions.lostLines(fields, Additions.fields(more)));
    for (String changed : List.of(released.replace('b', 'c'), released.replace("1", "true"))) {
      assertEquals(
          List.of(".a[].b NUMBER"), Additions.lostLines(fields, Additions.fields(changed)));
    }
    assertEquals(List.of("b,2"), Additions.lostLines("a,1\nb,2", "new\na,1,5\nb,20"));
  }

  private static void assertText(Path expected, String present) throws IOException {
    if (WRITE) {
      write(expected, present);
    }
    assertEquals(
        Files.readString(expected),
        present,
        expected + "; if the change is meant, pass -Dreleased.write=true");
  }

  private static void assertFrozen(Path expected, String present) throws IOException {
    boolean json = expected.toString().endsWith(".json");
    if (WRITE && !Files.exists(expected)) {
      write(expected, json ? present.replaceAll("\n {3,}", "") : present); // saves the indentation
    }
    String released = Files.readString(expected);
    assertEquals(
        List.of(),
        json ? Additions.lostValues(released, present) : Additions.lostLines(released, present),
        expected + " is frozen");
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Leaves out styles, scripts and drawings. */
  private static String textOf(String html) {
    return html.replaceAll("(?s)<(style|script|svg)\\b.*?</\\1>", "")
        .replace('\n', ' ')
        .replaceAll("</(title|h\\d|p|li|tr|dd|div|summary|caption|figcaption|pre)>", "\n")
        .replaceAll("</(td|th|dt)>", " | ")
        .replaceAll("<[^>]*>", " ")
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> line.strip().replaceAll(" +", " ") + "\n")
        .collect(Collectors.joining());
  }

  private Path copy(Kind kind) throws IOException {
    Path run = Files.createDirectory(folder.resolve("run"));
    for (String name : Path.of(kind.directory).toFile().list()) {
      Files.copy(Path.of(kind.directory, name), run.resolve(name));
    }
    Path observations = run.resolve(RunDirectory.OBSERVATIONS);
    if (Files.exists(observations)) {
      Files.write(
          observations, Files.readAllLines(observations).stream().filter(kind::keeps).toList());
    }
    return run;
  }
}
