package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Metric;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReprintTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final String BUNDLED = "src/main/resources/org/ackmark/bench/systems/measured";

  @TempDir private Path folder;

  private static String printed(String... words) {
    Invocation done = Invocation.of(words);
    assertEquals(0, done.code(), done::err);
    return done.out();
  }

  @ParameterizedTest
  @CsvSource({
    "runs/local, use group, p99Ns",
    "runs/replicated, 2 of 3, machineLoss.extent",
    "runs/load, offered/s, params.ratePerSecond",
    "runs/load, offered/s, service.p99Ns",
    "runs/tune, Use group, place",
    "run/jmh.json, PerSecond, block",
    "losses/driver, BROKEN, verdict",
    "losses/systems, SQLite, ext4"
  })
  @Tag("deep")
  void shouldPrintEveryKindInEveryFormat(String kind, String words, String field) {
    String run = RELEASED.resolve(kind).toString();
    for (String format : List.of("text", "markdown")) {
      String text = printed("export", run, "--format", format);
      assertTrue(text.contains(words), text);
      assertEquals(text, printed("report", run, "--format", format));
    }
    List<String> csv = printed("export", run, "--format", "csv").lines().toList();
    assertTrue(csv.size() > 1 && List.of(csv.getFirst().split(",")).contains(field), csv::toString);
  }

  @Test
  void shouldNotExportTheBlocksOfALoadInPlaceOfItsTable() throws IOException {
    Path run = copy("load", "twice");
    Path file = run.resolve(RunDirectory.OBSERVATIONS);
    String once = Files.readString(file);
    Files.writeString(file, once + once.replace("\"block\":", "\"block\":1"));
    List<List<String>> csv =
        printed("export", run.toString(), "--format", "csv")
            .lines()
            .map(line -> List.of(line.split(",")))
            .toList();
    int rate = csv.getFirst().indexOf("offeredPerSecond");
    assertEquals(List.of("1000", "2000"), csv.stream().skip(1).map(it -> it.get(rate)).toList());
    int p99 = csv.getFirst().indexOf("clientP99Ns");
    assertEquals(
        Metric.RESPONSE_P99_NS
            .of(RunDirectory.open(run).observations().all().getFirst())
            .orElseThrow(),
        Double.parseDouble(csv.get(1).get(p99)));
  }

  @Test
  void shouldWriteNoFormulaForASpreadsheet() throws IOException {
    Path run = copy("load", "=1+1");
    Path file = run.resolve(RunDirectory.OBSERVATIONS);
    Files.writeString(file, Files.readString(file).replace("\"group\"", "\"@a,b\""));
    String csv = printed("export", run.toString(), "--format", "csv");
    assertTrue(csv.contains("\n'=1+1,load,\"'@a,b\",POWER_LOSS,4096,"), csv);
  }

  @Test
  void shouldTakeTheLatestRunThatHasResultsWhateverItsName() throws IOException {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(null, new PrintStream(err, true, StandardCharsets.UTF_8), List.of());
    assertThrows(UsageException.class, () -> LatestRun.in(folder, terminal));
    Path latest = startedIn("2027", "a");
    startedIn("2026", "b");
    Files.delete(startedIn("2028", "c").resolve(RunDirectory.OBSERVATIONS));
    assertEquals(latest, LatestRun.in(folder, terminal));
    assertEquals(
        "Note: left out "
            + folder.resolve("c")
            + ": it has no results\nLatest run: "
            + latest
            + "\n",
        err.toString(StandardCharsets.UTF_8));
  }

  @Test
  void shouldNotClearASystemThatIsKnownToLoseCommits() throws IOException {
    String older = withH2("2.5.252");
    String h2 = printed("systems", "h2", "--out", older);
    assertTrue(h2.contains("flawed") && h2.contains("45 s"), h2);
    assertTrue(printed("systems", "h2", "--out", older, "--json").contains("45 s"));
    assertTrue(printed("export", older, "--format", "csv").contains("45 s"));
    assertFalse(printed("systems", "sqlite", "--out", older).contains("!"));
  }

  @Test
  void shouldNotBlameAReleaseForTheLossOfAnEarlierOne() throws IOException {
    assertFalse(printed("systems", "h2", "--out", withH2("2.6.260")).contains("flawed"));
    assertTrue(printed("systems", "h2", "--out", withH2("unknown")).contains("flawed"));
  }

  /** Returns a copy of the bundled results in which H2 has that version. */
  private String withH2(String version) throws IOException {
    Path copy = Files.createDirectory(folder.resolve(version));
    for (Path file : RunDirectory.entries(Path.of(BUNDLED), Files::isRegularFile)) {
      Files.writeString(
          copy.resolve(file.getFileName()),
          Files.readString(file).replaceAll("MVStore [0-9.]+", "MVStore " + version));
    }
    return copy.toString();
  }

  private Path startedIn(String year, String name) throws IOException {
    Path file = copy("load", name).resolve(RunDirectory.RUN);
    Files.writeString(file, Files.readString(file).replace("2026-", year + "-"));
    return file.getParent();
  }

  private Path copy(String kind, String name) throws IOException {
    Path run = Files.createDirectory(folder.resolve(name));
    for (Path file : RunDirectory.entries(RELEASED.resolve("runs", kind), _ -> true)) {
      Files.copy(file, run.resolve(file.getFileName()));
    }
    return run;
  }
}
