package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashScope;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which runs and states of a log a budget leaves out. One recording stands for all runs. */
@Timeout(300)
class PowerTrialIT {
  private static final TestedLog GROUP = TestedLog.of(WalOptions.of(Variant.GROUP));
  private static final int KINDS = 4;

  @TempDir private static Path folder;
  private static PowerHarness harness;
  private static BlockTrace recorded;

  private final List<FakeRun> made = new ArrayList<>();
  private CrashClass loses; // null for none
  private CrashScope scope = CrashScope.VERDICT;

  private record FakeRun(
      CrashedLog log,
      TestedFileSystem testedFs,
      BlockTrace trace,
      CrashClass loses,
      List<CrashState> judged)
      implements CrashableRun {
    @Override
    public StateVerdict judge(CrashState state, Path directory) {
      judged.add(state);
      long lost = state.crashClass() == loses ? 1 : 0;
      return new StateVerdict(
          new RecoveryFinding(1, RecoveryFinding.ContentFault.NONE, "", 1),
          1 + lost,
          new StateVerdict.LostRecords(lost, lost, 0, 0));
    }

    @Override
    public long acknowledged(long atNs) {
      return 1;
    }

    @Override
    public StateVerdict refused(CrashState state, RecoveryFinding why) {
      return new StateVerdict(why, 1);
    }

    @Override
    public List<CrashState> suspicious() {
      return FlushEpoch.of(trace).stream().limit(8).map(FlushEpoch::dropped).toList();
    }

    @Override
    public Diagnosis diagnose(CrashState state, StateVerdict verdict, RecoveryLane lane) {
      return new Diagnosis(List.of(), List.of(), null, "made up");
    }

    @Override
    public String keep(CrashState state, StateVerdict verdict, Diagnosis why, Path file) {
      return "none";
    }
  }

  @BeforeAll
  static void record() throws Exception {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    harness =
        PowerHarness.open(
            new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of()), folder);
    recorded =
        harness
            .recorder()
            .record(
                harness.testedFs(),
                (directory, recording) -> {
                  for (int i = 0; i < 20; i++) {
                    Files.writeString(
                        directory.resolve("f" + i),
                        "x".repeat(9_000),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.SYNC);
                  }
                  recording.cut();
                });
  }

  @AfterAll
  static void close() throws IOException {
    if (harness != null) {
      harness.close();
    }
  }

  /** Returns the kernel row and the power row. */
  private List<CrashRow> crash(StateBudget budget) throws Exception {
    PowerTrial.Runs runs =
        new PowerTrial.Runs() {
          @Override
          public CrashedLog log() {
            return GROUP.log();
          }

          @Override
          public CrashableRun next() {
            made.add(
                new FakeRun(
                    log(), harness.testedFs(), recorded, loses, new CopyOnWriteArrayList<>()));
            return made.getLast();
          }

          @Override
          public PowerTrial.Runs mountedWith(String options) {
            throw new AssertionError("these runs replace no file");
          }

          @Override
          public boolean hasUntriedKind() {
            return made.size() < KINDS;
          }
        };
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {}, scope);
    new PowerTrial(harness, new SmallestFailures(folder, 0), new SplittableRandom(1))
        .run(runs, budget, notes);
    return notes.rows();
  }

  @Test
  void shouldTearWritesOfEveryKindOfRunAfterTheBudgetIsSpent() throws Exception {
    crash(new StateBudget(30, 1))
        .forEach(row -> assertTrue(row.judged() instanceof Verdict.Passed, row::toString));
    for (FakeRun run : made.subList(0, KINDS)) {
      assertTrue(run.judged.size() >= 12 + run.suspicious().size());
      assertTrue(run.judged.stream().anyMatch(state -> state.shape().name().startsWith("TORN")));
    }
  }

  @Test
  void shouldNotPassKernelCrashesOfALogWhoseTestEndedWithALoss() throws Exception {
    loses = CrashClass.POWER;
    assertEquals(
        List.of(CrashVerdict.NOT_JUDGED, CrashVerdict.BROKEN),
        crash(StateBudget.ofStates(400)).stream().map(CrashRow::verdict).toList());
    assertEquals(1, made.size());
  }

  @Test
  void shouldNotJudgeALogIfTheTimeEndsBeforeItsLastKindOfRun() throws Exception {
    crash(StateBudget.ofStates(30).until(() -> made.size() == KINDS - 1))
        .forEach(row -> assertEquals(StateBudget.OUT_OF_TIME, row.gap()));
  }

  @Test
  void shouldNotLetFewStatesGrowIntoAPass() throws Exception {
    for (CrashRow row : crash(StateBudget.ofStates(29))) {
      assertTrue(row.hasVerdict());
      assertFalse(row.outcome().isConclusive());
    }
    assertTrue(made.size() < KINDS);
  }

  private List<CrashVerdict> verdicts() throws Exception {
    return crash(new StateBudget(30, 1)).stream().map(CrashRow::verdict).toList();
  }

  @Test
  void shouldGoOnAfterALoss() throws Exception {
    loses = CrashClass.POWER;
    scope = new CrashScope(CrashClass.POWER, false, Set.of());
    assertEquals(List.of(CrashVerdict.KEPT, CrashVerdict.BROKEN), verdicts());
  }

  @Test
  void shouldNotFailKernelCrashesForAPowerLossThatWasNotAskedFor() throws Exception {
    loses = CrashClass.POWER;
    scope = new CrashScope(CrashClass.KERNEL, false, Set.of());
    assertEquals(List.of(CrashVerdict.KEPT), verdicts());
  }

  @Test
  void shouldNotPassPowerLossesBesideAFailedKernelCrash() throws Exception {
    loses = CrashClass.KERNEL;
    assertEquals(List.of(CrashVerdict.BROKEN, CrashVerdict.BROKEN), verdicts());
  }
}
