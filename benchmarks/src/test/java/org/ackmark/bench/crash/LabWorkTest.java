package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.crash.power.PowerLab;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabWorkTest {
  @Test
  void shouldNotEndTheRunWhenOneFileSystemCannotBeMade(@TempDir Path folder) throws Exception {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    List<Lab.Subject> logs = List.of(TestedLog.of(WalOptions.of(Variant.GROUP)));
    for (FileSystemLike refused :
        List.of(
            new FileSystemLike(FileSystemType.EXT4, List.of("-O", "none-such"), "", List.of()),
            new FileSystemLike(FileSystemType.EXT4, List.of(), "none-such", List.of()))) {
      CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
      LabWork.Maker<Lab.Subject> lab =
          (seed, budget) -> new PowerLab(seed, budget, refused, folder.resolve("lab"), folder);

      new LabWork<>("cutting", lab, logs, CrashClass.POWER, "ext4")
          .run(1, StateBudget.ofStates(1), notes);

      Gap gap = assertInstanceOf(Verdict.NotJudged.class, notes.rows().getLast().judged()).gap();
      assertTrue(gap.reason().startsWith("no ext4 file system could be made"), gap.reason());
    }
  }

  @Test
  void shouldNeitherPassNorFailALogThatWasTooSlowToCheck() throws Exception {
    Lab<TestedLog> slow =
        (_, _) -> {
          throw new TooSlowException("it was slow", "wait longer");
        };
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    List<TestedLog> logs = List.of(TestedLog.of(WalOptions.of(Variant.GROUP)));

    new LabWork<>("killing", (_, _) -> slow, logs, CrashClass.KILL, "ext4")
        .run(1, StateBudget.ofStates(1), notes);

    assertEquals(
        new Verdict.NotJudged(new Gap("it was slow", "wait longer")),
        notes.rows().getFirst().judged());
  }
}
