package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.systems.Setup;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemsCommandTest {
  @TempDir private Path folder;

  private void store(String system, String setting) {
    DocumentedLoss nothing = new DocumentedLoss("none", 0L, null, false, "manual");
    RunLoss run =
        new RunLoss(Instant.EPOCH, 11, 0, 0, 0L, 0L, 0L, 0, 0, false, CrashOutcome.METHOD_VERSION);
    MeasuredSystems.write(
        folder,
        new SettingLoss(
            system,
            setting,
            "ext4",
            nothing,
            "7.0",
            "Linux 6.18",
            "0.1.0",
            "ackmark crash",
            List.of(),
            List.of(run),
            List.of(),
            Setup.UNSTATED,
            null,
            null),
        Redactor.standard());
  }

  @Test
  void shouldShowWhatAnEarlierMeasurementStored() {
    store("Redis", "appendonly = yes, appendfsync = always");
    store("SQLite", "journal_mode = WAL, synchronous = FULL");
    Invocation call = Invocation.of("systems", "redis", "--out", folder.toString());
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
    assertTrue(call.out().contains("yes, always"), call::out);
    assertTrue(!call.out().contains("WAL, FULL"), call::out);
  }

  @Test
  void shouldNameAResultThatIsCutOffAndShowTheOthers() throws IOException {
    store("Redis", "appendonly = yes, appendfsync = always");
    store("SQLite", "journal_mode = WAL, synchronous = FULL");
    Path file =
        MeasuredSystems.lossFile(
            folder, "Redis", "appendonly = yes, appendfsync = always", "ext4", null);
    Files.writeString(file, Files.readString(file).substring(0, 200));
    Invocation call = Invocation.of("systems", "--out", folder.toString());
    assertEquals(ExitCode.USAGE.code(), call.code());
    assertTrue(call.out().contains("WAL, FULL"), call::out);
    assertEquals(1, call.err().lines().count(), call::err);
    assertTrue(call.err().startsWith("ackmark: " + file + " can't be read: "), call::err);
  }

  @Test
  void shouldFitTwoSystemsOnTwoScreensWithoutErrorLogs() {
    String bundled = "src/main/resources/org/ackmark/bench/systems/measured";
    String text = Invocation.of("systems", "sqlite", "redis", "--out", bundled).out();
    assertTrue(text.lines().count() <= 48 && !text.contains("For example"), text);
  }

  @Test
  void shouldWriteNothingInADryRun() {
    Path out = folder.resolve("out");
    Invocation call =
        Invocation.of(
            "systems", "ackmark", "--cost", "--dry-run", "--out", out + "", "--dir", out + "");
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
    assertTrue(call.out().contains("variant = group") && !Files.exists(out), call::out);
  }

  @Test
  void shouldNotAcceptAnUnknownSystem() {
    Invocation call = Invocation.of("systems", "postgre", "--out", folder.toString());
    assertEquals(ExitCode.USAGE.code(), call.code());
    assertEquals(
        "ackmark: there is no system 'postgre' to measure; did you mean 'PostgreSQL'?\n",
        call.err());
  }

  @Test
  void shouldTakeTheShortNameOfASystem() {
    store("ActiveMQ Artemis", "journal-datasync = false");
    Invocation call = Invocation.of("systems", "artemis", "--out", folder.toString());
    assertTrue(call.out().contains("ActiveMQ Artemis"), call::err);
  }

  @Test
  void shouldReadAResultWithoutKindsOfDamage() throws IOException {
    store("Redis", "appendfsync = always");
    Path file = MeasuredSystems.lossFile(folder, "Redis", "appendfsync = always", "ext4", null);
    String older = Files.readString(file).replaceAll("\"(refused|late|torn)\": 0,", "");
    assertTrue(!older.contains("refused"), older);
    Files.writeString(file, older);
    Invocation call = Invocation.of("systems", "--out", folder.toString());
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
  }
}
