package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.measure.SampleCosts;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

class KnownLossesTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

  @TempDir Path folder;
  private RunDirectory results;
  private final ByteArrayOutputStream notes = new ByteArrayOutputStream();

  /** A run of costs, and one of crashes: what async loses on a simulated disk. */
  @BeforeEach
  void store() throws IOException {
    Environment environment = EnvironmentReader.read(KernelFiles.live(), List.of(folder), NOW);
    results = RunDirectory.create(folder.resolve("costs"), NOW, "quick", Redactor.none());
    results.write(run(results.id()));
    results.write(environment);
    RunDirectory crashes =
        RunDirectory.create(folder.resolve("runs"), NOW, "crash", Redactor.none());
    Run run = run(crashes.id());
    crashes.write(run);
    CrashRow row =
        CrashRow.of(
            TestedLog.of(WalOptions.of(Variant.ASYNC)).log(),
            CrashClass.SIMULATED,
            "posix-worst",
            outcome());
    CrashResult.write(
        crashes,
        List.of(
            CrashResult.of(
                run,
                "Linux 6.18",
                NOW,
                Parameters.none(),
                List.of(row),
                List.of(),
                List.of(),
                List.of())));
  }

  @Test
  void shouldBeCopiedIntoTheRunThatMeasuredTheSameLog() {
    Losses losses = losses(null);
    assertTrue(losses.of("async").isPresent(), notes.toString(StandardCharsets.UTF_8));
    assertEquals(losses.results(), CrashResult.read(RunDirectory.open(results.path())));
  }

  @Test
  void shouldNotApplyToOtherSettingsBuildsOrVariants() {
    assertTrue(losses(null, "async.maxLag=50ms").of("async").isEmpty());
    assertTrue(losses("base").of("async").isEmpty());
    assertTrue(losses(null).of("buffered").isEmpty());
  }

  @Test
  void shouldBeShownWithARunThatWasMeasuredBefore() throws Exception {
    Path later = folder.resolve("later");
    Files.move(folder.resolve("runs"), later);
    assertTrue(losses(null).of("async").isEmpty(), "nothing had crashed yet");
    new KnownLosses(List.of(later)).renew(results.path(), new PrintStream(notes));
    List<CrashResult> known = CrashResult.read(RunDirectory.open(results.path()));
    assertTrue(new Losses(known).of("async").isPresent(), notes.toString(StandardCharsets.UTF_8));
  }

  @Test
  void shouldMentionAnOlderFormatOnlyIfItHidesNewerLosses() throws Exception {
    Path later = folder.resolve("later");
    Files.move(folder.resolve("runs"), later);
    losses(null);
    Path file = results.file(RunDirectory.RUN);
    Files.writeString(
        file, Files.readString(file).replace("\"" + SchemaVersion.CURRENT + "\"", "\"1.2\""));
    new KnownLosses(List.of()).renew(results.path(), new PrintStream(notes));
    assertEquals("", notes.toString(StandardCharsets.UTF_8));
    new KnownLosses(List.of(later)).renew(results.path(), new PrintStream(notes));
    String said = notes.toString(StandardCharsets.UTF_8);
    assertTrue(said.contains("read-only: another release stored it in format 1.2"), said);
  }

  private Losses losses(String arm, String... overrides) {
    RunPlan plan =
        RunPlan.of(
            SessionOptions.in(folder),
            "quick",
            List.of("async", "buffered"),
            Change.parse(List.of(overrides)),
            List.of(),
            ArmChoice.ONE,
            OptionalLong.of(1));
    List<Observation> observations =
        List.of(observation("async", arm), observation("buffered", arm));
    Recorded recorded = new Recorded(results.run(), results, observations);
    return new KnownLosses(List.of(folder.resolve("runs")))
        .of(plan.profile().logs(), recorded, new PrintStream(notes, true, StandardCharsets.UTF_8));
  }

  private static Observation observation(String variant, String arm) {
    return Observation.of(
            new Point(
                "commit",
                variant,
                Guarantee.PROCESS_CRASH,
                1,
                ThreadKind.PLATFORM,
                1024,
                Parameters.none()),
            0,
            0)
        .arm(arm)
        .time(NOW, 1_000)
        .cost(SampleCosts.of(5, 1_000, 5, 0, 5_000))
        .ok();
  }

  private static CrashOutcome outcome() {
    Spread lost = new Spread(0, 10, 70);
    return new CrashOutcome(
        3,
        900,
        800,
        new Spread(500, 500, 500),
        30,
        lost,
        lost,
        null,
        null,
        0,
        0,
        0,
        0,
        0L,
        0L,
        lost,
        null,
        CrashOutcome.METHOD_VERSION,
        null);
  }

  private static Run run(String id) {
    return Run.started(
        id, 1, "0.1.0", "any", JsonNodeFactory.instance.objectNode(), 1, List.of(), null, NOW);
  }
}
