package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.results.judge.crash.CrashRow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk that is too small is no fault of the log. */
@Timeout(300)
class SmallDiskIT {
  private static final String OPEN = "return new OneFile(directory);";
  private static final String APPEND = "record.get(bytes);";
  private static final String USED = "directory.toFile().list().length > 0";

  @TempDir private Path folder;
  private final CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {OPEN, APPEND})
  void shouldNotBlameALogThatCannotStart(String place) throws Exception {
    crash(place, failing("true", "5 GiB wanted"));
    assertNotJudged("can't start on the empty test disk of 64MiB: 5 GiB wanted");
  }

  @Test
  void shouldNotBlameALogThatFillsTheDiskAndHidesTheReason() throws Exception {
    crash(
        APPEND,
        "try { if (file.length() > 300_000) file.write(new byte[64 << 20]); } catch (IOException e)"
            + " {"
            + failing("true", "oh")
            + "}");
    assertNotJudged("ran out of space on the test disk of 64MiB");
  }

  @Test
  void shouldNotBlameARecoveryThatLacksSpace() throws Exception {
    crash(OPEN, failing(USED, "No space left on device"));
    assertNotJudged("ran out of space on the test disk of 64MiB: No space left on device");
  }

  @Test
  void shouldNotExcuseAnotherFailureOfARecovery() throws Exception {
    crash(OPEN, failing(USED, "bad header"));
    assertTrue(notes.rows().getLast().broken());
  }

  @Test
  void shouldNotExcuseAnotherFailureOfAnAppend() throws Exception {
    crash(APPEND, failing("file.length() > 300_000", "bad record"));
    assertTrue(notes.rows().getLast().broken());
    assertEquals(
        "ackmark crash --class power --fs ext4 --size 64MiB --log my-log",
        notes.failures().getFirst().replay());
  }

  private static String failing(String condition, String error) {
    return "if (%s) throw new IOException(\"%s\");".formatted(condition, error);
  }

  /** Tests the template with a statement before one of its own. */
  private void crash(String place, String statement) throws Exception {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    Path classes =
        OwnLogSource.template().with(place, statement + place).compile(folder.resolve("classes"));
    ClassPath.add(List.of(new Plugin(List.of(classes), List.of())));
    SplittableRandom random = new SplittableRandom(1);
    FileSystemLike ext4 = new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());
    try (PowerHarness harness = PowerHarness.open(ext4, folder)) {
      new PowerTrial(harness, new SmallestFailures(folder.resolve("failed"), 0), random)
          .run(
              new LogRuns(TestedLog.foreign("my-log"), harness, random),
              StateBudget.ofStates(1),
              notes);
    }
  }

  private void assertNotJudged(String why) {
    assertEquals(List.of(false, false), notes.rows().stream().map(CrashRow::hasVerdict).toList());
    for (CrashRow row : notes.rows()) {
      assertTrue(row.reason().contains(why) && row.reason().endsWith("--size"), row.reason());
    }
  }
}
