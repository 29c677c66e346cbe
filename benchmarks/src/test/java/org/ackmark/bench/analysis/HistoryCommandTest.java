package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.model.environment.Cpu;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Jdk;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.model.environment.Memory;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class HistoryCommandTest {
  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
  private static final Point GROUP =
      new Point(
          "commit", "group", Guarantee.POWER_LOSS, 8, ThreadKind.PLATFORM, 256, Parameters.none());

  @TempDir private Path folder;

  @Test
  void shouldShowWhereTheLevelChanged() throws IOException {
    nights(8, 8);
    Files.writeString(
        folder.resolve("annotations.json"),
        "[{\"date\": \"2026-02-08\", \"text\": \"kernel 6.19\"}]");

    Invocation invocation = Invocation.of("history", folder.toString());

    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    List<String> lines = invocation.out().lines().toList();
    int mark = indexOf(lines, " % ");
    assertTrue(lines.get(mark).contains(" -19.6 % "), lines.get(mark));
    assertTrue(lines.get(mark).contains("worse, p "), lines.get(mark));
    assertTrue(lines.get(mark - 1).contains("2026-02-07T120000Z-nightly"), invocation.out());
    assertTrue(lines.get(mark + 1).contains("2026-02-08T120000Z-nightly"), invocation.out());
    assertTrue(lines.get(mark + 2).contains("2026-02-08: kernel 6.19"), invocation.out());
    assertTrue(invocation.out().contains("1 change in 1 series: 1 worse, 0 better"));
  }

  @Test
  void shouldExitWithoutFaultWhereNothingChanged() throws IOException {
    nights(12, 0);

    Invocation invocation = Invocation.of("history", folder.toString(), "--variant", "group");

    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    assertTrue(invocation.out().contains("0 changes in 1 series"), invocation.out());
  }

  @Test
  void shouldLeaveOutSmallChanges() throws IOException {
    nights(8, 8);

    Invocation invocation = Invocation.of("history", folder.toString(), "--min-change", "40%");

    assertTrue(invocation.out().contains("0 changes in 1 series"), invocation.out());
  }

  @Test
  void shouldPrintTheSameResultAsJson() throws IOException {
    nights(8, 8);
    Files.createDirectory(folder.resolve("stray"));

    Invocation invocation = Invocation.of("history", folder.toString(), "--json");

    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    JsonNode tree = new ObjectMapper().readTree(invocation.out());
    JsonNode series = tree.get("series").get(0);
    assertEquals("group", series.get("variant").asString());
    assertEquals(16, series.get("sessions").size());
    JsonNode change = series.get("changes").get(0);
    assertEquals("2026-02-08T120000Z-nightly", change.get("runAfter").asString());
    assertEquals(-20, change.get("percent").doubleValue(), 2);
    assertEquals("stray", tree.get("leftOut").get(0).get("run").asString());
  }

  @Test
  void shouldSayHowManyRunsItTakes() throws IOException {
    nights(4, 0);

    Invocation invocation = Invocation.of("history", folder.toString());

    assertEquals(ExitCode.INCONCLUSIVE.code(), invocation.code());
    assertTrue(
        invocation
            .err()
            .contains(
                "detecting a change requires a series of 6 comparable runs; the longest has 4"),
        invocation.err());
    assertTrue(invocation.out().contains("2026-02-03T120000Z-nightly"), invocation.out());
  }

  @Test
  void shouldNotFindAChangeInAnUnmeasuredMetric() throws IOException {
    nights(8, 0);

    Invocation invocation = Invocation.of("history", folder.toString(), "--metric", "efficiency");

    assertEquals(ExitCode.INCONCLUSIVE.code(), invocation.code());
    assertTrue(invocation.err().contains("the longest has 0"), invocation.err());
    assertTrue(invocation.out().contains("efficiency was not measured"), invocation.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--variant grup            | did you mean 'group'?",
        "--metric p99ns            | did you mean 'p99Ns'?",
        "--metric latency          | valid values: commitsPerSecond",
        "--min-change few          | --min-change",
        "--min-change -3           | --min-change is -3, must be",
        "--min-change NaN          | --min-change is NaN, must be",
        "--min-change 0.05         | --min-change '0.05' needs a percent sign: 0.05% or 5%?",
        "--annotations none.json   | none.json: there is no such file",
        "--varant group            | did you mean '--variant'?",
        "another                   | unexpected argument 'another'",
      })
  void shouldNameAWrongWord(String words, String sentence) throws IOException {
    nights(1, 0);

    assertRefused(Invocation.of(("history " + folder + " " + words).split(" +")), sentence);
  }

  @Test
  void shouldNameAPathThatIsNoFolder() throws IOException {
    assertRefused(Invocation.of("history", folder.toString()), "holds no run");
    Path absent = folder.resolve("absent");
    assertRefused(Invocation.of("history", absent.toString()), "no such directory");
    nights(1, 0);
    Path run = folder.resolve("2026-01-31T120000Z-nightly");
    assertRefused(Invocation.of("history", run.toString()), "is a single run");
  }

  @Test
  void shouldReadAnnotationsAsWindowsSavesThem() throws IOException {
    nights(1, 0);
    Path file = folder.resolve("annotations.json");
    String text = "[{\"date\": \"2026-01-31\", \"text\": \"Lüfter\"}]\r\n";
    Files.writeString(file, text, Charset.forName("windows-1252"));
    assertRefused(Invocation.of("history", folder.toString()), "save it as UTF-8");

    Files.writeString(file, "\uFEFF" + text, StandardCharsets.UTF_16LE);
    Invocation history = Invocation.of("history", folder.toString(), "--json");
    assertTrue(history.out().contains("Lüfter"), history.out() + history.err());
  }

  @Test
  void shouldNameTheLineOfABadAnnotation() throws IOException {
    nights(1, 0);
    Path file = Files.writeString(folder.resolve("annotations.json"), "[\n{\"date\": \"now\"}]");

    assertRefused(Invocation.of("history", folder.toString()), file + ":2: [0]: text is missing");
  }

  @Test
  void shouldSayThatANoteIsForAVariantOfNoRun() throws IOException {
    nights(6, 0);
    Files.writeString(
        folder.resolve("annotations.json"),
        "[{\"date\": \"2026-02-01\", \"text\": \"new disk\", \"variant\": \"Group\"}]");
    Invocation invocation = Invocation.of("history", folder.toString());
    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains("no run contains variant 'Group'"), invocation.err());
    assertTrue(invocation.err().contains("did you mean 'group'?"), invocation.err());
  }

  @Test
  void shouldGoOnWithoutARunWhoseFileIsTooLarge() throws IOException {
    nights(7, 0);
    Path large = folder.resolve("2026-02-03T120000Z-nightly/run.json");
    try (RandomAccessFile file = new RandomAccessFile(large.toFile(), "rw")) {
      file.setLength(200L << 20);
    }
    Invocation invocation = Invocation.of("history", folder.toString());
    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    assertTrue(
        invocation.out().contains("left out: 2026-02-03T120000Z-nightly: "), invocation.out());
    assertTrue(invocation.out().contains("200 MiB is too large"), invocation.out());
  }

  private void nights(int before, int after) {
    Random random = new Random(3);
    for (int night = 0; night < before + after; night++) {
      double rate = (night < before ? 40_000 : 32_000) * (1 + 0.01 * random.nextGaussian());
      write(START.plus(Duration.ofDays(night)), rate);
    }
  }

  private void write(Instant startedAt, double rate) {
    RunDirectory directory = RunDirectory.create(folder, startedAt, "nightly", Redactor.none());
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    profile.putArray("variants").addObject().put("label", "group");
    directory.write(
        Run.started(
                directory.id(), 1, "0.1.0", "nightly", profile, 1, List.of("run"), null, startedAt)
            .ended(RunStatus.COMPLETE, null, startedAt.plusSeconds(60)));
    directory.write(environment());
    Cost cost = new Cost(Math.round(rate), rate, null, null, null, null, null, null, null, null);
    try (ObservationLog log = directory.observationLog()) {
      log.append(Observation.of(GROUP, 0, 0).time(startedAt, 1_000_000_000).cost(cost).ok());
    }
  }

  private static Environment environment() {
    return new Environment(
        null,
        START,
        null,
        new Cpu("EPYC 7443P", "x86_64", 1, 24, 48, "performance", null, null),
        new Kernel("Linux", "6.18.44", "kvm", "tsc", 1.0, 0.2),
        new Jdk("Eclipse Adoptium", "25.0.3+9", "OpenJDK", "/opt/jdk-25", List.of(), false),
        new Memory(67_108_864_000L, 60_000_000_000L),
        null,
        List.of(),
        List.of(),
        Parameters.none(),
        null,
        null);
  }

  private static int indexOf(List<String> lines, String part) {
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains(part)) {
        return i;
      }
    }
    throw new AssertionError("no '" + part + "' in " + lines);
  }

  private static void assertRefused(Invocation invocation, String sentence) {
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
    assertFalse(invocation.err().contains("\tat "), invocation.err());
    assertEquals("", invocation.out());
  }
}
