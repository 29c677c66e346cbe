package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.text.Markdown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LossRunsTest {
  private static final ListedSetting GROUP =
      SettingList.embedded().stream()
          .filter(each -> each.title().equals("Ackmark variant = group"))
          .findFirst()
          .orElseThrow();

  private static final Path WORK = Path.of("/mnt/disk/lab");

  @TempDir private Path folder;
  private final CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});

  private LossRuns begin(long leftNs) {
    return begin(RunPriority.LOSING, leftNs);
  }

  private LossRuns begin(RunPriority urgency, long leftNs) {
    long endNs = System.nanoTime() + leftNs;
    LossRuns runs =
        new LossRuns(
            CrashClass.POWER,
            FileSystemType.EXT4,
            urgency,
            folder,
            WORK,
            "Linux 6.18",
            endNs,
            notes);
    runs.add(GROUP, "0.1.0", measured());
    return runs;
  }

  private MeasuredSystems measured() {
    return MeasuredSystems.in(List.of(folder));
  }

  /** Adds the rows of a run whose crashes lost nothing, as the lab would. */
  private void crash(Lab.Subject subject) {
    notes.add(row(subject));
  }

  private static CrashRow row(Lab.Subject subject) {
    CrashTally tally = new CrashTally();
    tally.addRun();
    for (int state = 0; state < SettingLoss.STATES; state++) {
      tally.add(state, new StateVerdict(new RecoveryFinding(5, ContentFault.NONE, "", 1), 5));
    }
    return CrashRow.of(subject.log(), CrashClass.POWER, "ext4", tally.outcome(true));
  }

  @Test
  void shouldNotCountARunThatWasNotJudged() {
    LossRuns runs = begin(Long.MAX_VALUE / 2);
    crash(runs.next().orElseThrow());
    notes.add(row(runs.next().orElseThrow()).notJudged("the trace has a gap"));
    assertTrue(runs.next().isEmpty());
    assertEquals(1, measured().losses().getFirst().runs().size());
    assertEquals("the trace has a gap", runs.uncounted().get(GROUP));
  }

  @Test
  void shouldContinueAfterTheLastCompleteRun() {
    LossRuns first = begin(Long.MAX_VALUE / 2);
    crash(first.next().orElseThrow());
    crash(first.next().orElseThrow());
    first.next(); // this run is killed
    assertEquals(2, measured().losses().getFirst().runs().size());
    LossRuns second = begin(Long.MAX_VALUE / 2);
    int more = 0;
    for (var next = second.next(); next.isPresent(); next = second.next()) {
      crash(next.get());
      more++;
    }
    assertEquals(SettingLoss.RUNS - 2, more);
    assertEquals(WorstLoss.Kind.NONE, measured().losses().getFirst().worst().kind());
    assertTrue(begin(Long.MAX_VALUE / 2).isEmpty(), "a complete setting is measured again");
  }

  @Test
  void shouldNotStoreWhereTheFilesOfAFailureWere() {
    LossRuns runs = begin(Long.MAX_VALUE / 2);
    crash(runs.next().orElseThrow());
    String found = "can't open " + WORK + "/log";
    notes.add(
        new FailingState(
            "group",
            CrashClass.POWER,
            "ext4",
            found,
            null,
            "at the end",
            "all",
            "nothing",
            "ackmark crash",
            null,
            null));
    runs.next();
    assertEquals(
        "can't open <target>/log", measured().losses().getFirst().failures().getFirst().found());
  }

  @Test
  void shouldNotAddRunsToThoseOfAnOlderSetup() throws IOException {
    LossRuns runs = begin(Long.MAX_VALUE / 2);
    crash(runs.next().orElseThrow());
    runs.next();
    Path file = MeasuredSystems.lossFile(folder, GROUP.system(), GROUP.setting(), "ext4", null);
    String older =
        Files.readString(file).replaceAll(",\\s*\"(setup\": \\{[^}]*}|lostWhole\": false)", "");
    Files.writeString(file, older);
    assertNull(measured().losses().getFirst().setup());
    assertNull(measured().losses().getFirst().runs().getFirst().lostWhole());
    assertEquals(
        LossRuns.OTHER_SETUP, assertThrows(UsageException.class, () -> begin(1)).getMessage());
  }

  @Test
  void shouldBeginNoRunAfterItsTime() {
    assertTrue(begin(0).next().isEmpty());
  }

  @Test
  void shouldRepeatControlsOnlyForAnotherKernel() {
    notes.add(
        new CrashControl("lying flush", CrashClass.POWER, "ext4", "it loses", "a loss", true));
    LossRuns runs = begin(Long.MAX_VALUE / 2);
    crash(runs.next().orElseThrow());
    runs.next();
    assertEquals(1, controlsOn("Linux 6.18"));
    assertEquals(0, controlsOn("Linux 6.19"));
  }

  private int controlsOn(String kernel) {
    CrashNotes fresh = new CrashNotes(stage -> {}, detail -> {});
    new LossRuns(
            CrashClass.POWER,
            FileSystemType.EXT4,
            RunPriority.LOSING,
            folder,
            WORK,
            kernel,
            0,
            fresh)
        .addControls(measured());
    return fresh.controls().size();
  }

  @Test
  void shouldMeasureNothingIfAControlFails() {
    notes.add(
        new CrashControl("lying flush", CrashClass.POWER, "ext4", "it loses", "nothing", false));
    LossRuns runs = begin(Long.MAX_VALUE / 2);
    assertTrue(runs.next().isEmpty());
    assertEquals("lying flush", runs.failedControl().orElseThrow().name());
  }

  @Test
  void shouldLeaveTimeForOtherFileSystemsAfterAFewRuns() {
    LossRuns runs = begin(RunPriority.HARDLY_TRIED, Long.MAX_VALUE / 2);
    for (var next = runs.next(); next.isPresent(); next = runs.next()) {
      crash(next.get());
    }
    assertEquals(3, measured().losses().getFirst().runs().size());
    assertTrue(begin(RunPriority.LOST_NOTHING, Long.MAX_VALUE / 2).next().isPresent());
  }

  private LossRuns beginFaults() {
    long endNs = System.nanoTime() + Long.MAX_VALUE / 2;
    LossRuns runs =
        new LossRuns(
            CrashClass.EIO,
            FileSystemType.EXT4,
            RunPriority.LOSING,
            folder,
            WORK,
            "Linux 6.18",
            endNs,
            notes);
    runs.add(GROUP, "0.1.0", measured());
    return runs;
  }

  @Test
  void shouldNotMixTheRunsOfAFaultWithPowerCuts() {
    LossRuns runs = beginFaults();
    crash(runs.next().orElseThrow());
    runs.next();

    assertEquals(List.of(), measured().losses());
    assertEquals(1, measured().after(CrashClass.EIO).getFirst().runs().size());
    assertEquals(List.of(), measured().after(CrashClass.FULL));
    String page = Markdown.render(SystemsTable.page(measured().settings(List.of())));
    assertTrue(page.contains("| - | not tried | too few (1 run) on ext4 | not tried |"), page);
  }

  @Test
  void shouldNotStoreOrRepeatAFaultThatNeverStrikes() {
    LossRuns runs = beginFaults();
    notes.add(CrashRow.skipped(runs.next().orElseThrow().log(), CrashClass.EIO, "ext4", "never"));

    assertTrue(runs.next().isEmpty());
    assertEquals(Map.of(GROUP, "never"), runs.uncounted());
    assertEquals(List.of(), measured().faults());
  }
}
