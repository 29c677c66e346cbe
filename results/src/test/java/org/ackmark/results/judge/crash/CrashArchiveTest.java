package org.ackmark.results.judge.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.answer.CrashEvidence;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashArchiveTest {
  private static final CrashedLog ASYNC = CrashSamples.async();
  private static final LogInRun IN_RUN = new LogInRun("async", ASYNC, "ext4");

  @TempDir Path runs;

  @Test
  void shouldNotLetTooFewCrashesHideAnOlderAnswer() {
    CrashRow few = CrashRow.of(ASYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(1));
    CrashRow broken = CrashRow.of(ASYNC, CrashClass.POWER, "ext4", CrashSamples.lost(3, 99_000));
    for (CrashRow older : List.of(power(ASYNC, "ext4"), broken, few)) {
      CrashArchive archive =
          new CrashArchive(
              List.of(CrashSamples.result(few), CrashSamples.result(older)), List.of());
      assertEquals(
          List.of(older),
          archive.of(List.of(IN_RUN)).stream().flatMap(r -> r.rows().stream()).toList());
    }
  }

  @Test
  void shouldNotTrustATimeLimitThatAnOlderMethodMeasured() throws IOException {
    store(0, power(ASYNC, "ext4", 7));
    assertTrue(hasEvidence());
    Path file = RunDirectory.entries(runs, Files::isDirectory).getFirst().resolve(CrashResult.FILE);
    Files.writeString(file, Files.readString(file).replaceAll("(methodVersion\\W+)\\d+", "$12"));
    assertEquals(List.of(), CrashArchive.under(List.of(runs)).leftOut());
    assertFalse(hasEvidence());
  }

  private boolean hasEvidence() {
    Losses losses = new Losses(CrashArchive.under(List.of(runs)).of(List.of(IN_RUN)));
    return CrashEvidence.exists(losses, "async", CrashClass.POWER);
  }

  @Test
  void shouldMatchOnlyTheSameLogOnTheSameFileSystem() {
    assertTrue(IN_RUN.isCoveredBy(power(ASYNC, "ext4")));
    assertFalse(IN_RUN.isCoveredBy(power(ASYNC, "xfs")), "another file system");
    assertTrue(IN_RUN.isCoveredBy(row(ASYNC, CrashClass.SIMULATED, "posix-worst")));
    Parameters knobs = ASYNC.knobs();
    assertFalse(IN_RUN.isCoveredBy(power(log("mmap-async", knobs, ASYNC.codeVersion()), "ext4")));
    assertFalse(
        IN_RUN.isCoveredBy(
            power(log("async", Parameters.of(Map.of("lagNs", 5)), ASYNC.codeVersion()), "ext4")),
        "other settings");
    assertFalse(IN_RUN.isCoveredBy(power(log("async", knobs, "1234"), "ext4")), "other code");
  }

  @Test
  void shouldNotMatchRowsWithoutAVerdict() {
    assertFalse(IN_RUN.isCoveredBy(power(ASYNC, "ext4").notJudged("no control")));
    assertFalse(IN_RUN.isCoveredBy(CrashRow.skipped(ASYNC, CrashClass.POWER, "ext4", "no FUSE")));
  }

  /** Copies that lie in the folders of other runs are as good as what they were made from. */
  @Test
  void shouldTakeTheNewestOfEachKindOfCrash() {
    store(0, power(ASYNC, "ext4", 9), row(ASYNC, CrashClass.KILL, "ext4"));
    store(60, power(ASYNC, "ext4", 7));
    store(30, power(ASYNC, "ext4", 8));
    List<CrashResult> found = CrashArchive.under(List.of(runs)).of(List.of(IN_RUN));
    assertEquals(
        List.of(CrashClass.POWER, CrashClass.KILL),
        found.stream().flatMap(r -> r.rows().stream()).map(CrashRow::crashClass).toList());
    assertEquals(7, found.getFirst().rows().getFirst().outcome().lostRecords().max());
    assertEquals(1, found.getFirst().controls().size());
    assertEquals(0, found.getLast().controls().size(), "they vouch for a loss of power");
  }

  @Test
  void shouldShowARowAndItsFailuresUnderEachNameThatTheLogHasInTheRun() {
    CrashedLog group = CrashSamples.log("group", Guarantee.POWER_LOSS);
    store(0, CrashRow.of(group, CrashClass.POWER, "ext4", CrashSamples.lost(3, 2)));
    List<CrashResult> found =
        CrashArchive.under(List.of(runs))
            .of(List.of(new LogInRun("first", group, "ext4"), new LogInRun("b", group, "ext4")));
    Losses losses = new Losses(found);
    assertTrue(losses.broken("first").isPresent());
    assertTrue(losses.broken("b").isPresent());
    assertFalse(losses.broken("group").isPresent());
    assertEquals(
        List.of("first", "b"),
        found.getFirst().failures().stream().map(FailingState::variant).toList());
  }

  @Test
  void shouldLeaveOutWhatCannotBeReadAndSaySo() throws IOException {
    store(0, power(ASYNC, "ext4"));
    Path bad = Files.createDirectories(runs.resolve("bad"));
    Files.writeString(bad.resolve(CrashResult.FILE), "[]");
    CrashArchive archive = CrashArchive.under(List.of(runs, runs.resolve("absent")));
    assertEquals(1, archive.results().size());
    assertEquals(1, archive.leftOut().size());
    assertTrue(archive.leftOut().getFirst().contains("run.json"), archive.leftOut().getFirst());
  }

  /** A simulated disk is used only if there is no result from a real one. */
  @Test
  void shouldPreferARealPowerLossToASimulatedOne() {
    CrashRow simulated = row(ASYNC, CrashClass.SIMULATED, "posix-worst");
    assertEquals(simulated, losses(simulated).of("async").orElseThrow());
    CrashRow real = power(ASYNC, "ext4");
    assertEquals(real, losses(simulated, real).of("async").orElseThrow());
    assertTrue(losses(row(ASYNC, CrashClass.KERNEL, "ext4")).of("async").isEmpty());
  }

  private static Losses losses(CrashRow... rows) {
    return new Losses(List.of(CrashSamples.result(rows)));
  }

  private void store(int second, CrashRow... rows) {
    Instant startedAt = Samples.START.plusSeconds(second);
    RunDirectory directory = RunDirectory.create(runs, startedAt, "crash", Redactor.none());
    directory.write(Samples.run());
    List<CrashControl> controls = List.of(CrashSamples.lyingFlush("ext4", true));
    CrashResult.write(directory, List.of(CrashSamples.result(startedAt, List.of(rows), controls)));
  }

  private static CrashedLog log(String variant, Parameters knobs, String code) {
    return new CrashedLog(
        variant,
        ASYNC.guarantee(),
        Parameters.of(Map.copyOf(knobs.values())),
        code,
        ASYNC.statedWindowNs(),
        ASYNC.statedWindowBytes(),
        null);
  }

  private static CrashRow power(CrashedLog log, String fileSystem) {
    return row(log, CrashClass.POWER, fileSystem);
  }

  private static CrashRow power(CrashedLog log, String fileSystem, long lost) {
    return CrashRow.of(log, CrashClass.POWER, fileSystem, CrashSamples.lost(lost, 2));
  }

  private static CrashRow row(CrashedLog log, CrashClass crashClass, String fileSystem) {
    return CrashRow.of(log, crashClass, fileSystem, CrashSamples.nothingLost(24));
  }
}
