package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabScheduleTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final List<TestedLog> FOUR =
      Stream.of(Variant.GROUP, Variant.SYNC, Variant.ASYNC, Variant.BUFFERED)
          .map(WalOptions::of)
          .map(TestedLog::of)
          .toList();

  private CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
  private long nowNs;
  private long realStateNs = SECOND_NS / 2;
  private long interruptedAtNs = Long.MAX_VALUE;
  private boolean loses;
  private Optional<Gap> firstGap = Optional.empty();
  private LabSchedule schedule;

  /** Returns a lab whose controls and states only advance the clock. */
  private LabWork<TestedLog> lab(List<TestedLog> logs, CrashClass kind, String on, long stateNs) {
    LabWork.Maker<TestedLog> maker =
        (_, budget) ->
            (subjects, _) -> {
              nowNs += notes.isFirstRound() ? 5 * SECOND_NS : 0;
              for (TestedLog subject : subjects) {
                crash(subject.log(), kind, on, budget, stateNs);
              }
            };
    return new LabWork<>(on, maker, logs, kind, on);
  }

  private void crash(CrashedLog log, CrashClass kind, String on, StateBudget budget, long stateNs)
      throws InterruptedException {
    if (nowNs >= interruptedAtNs) {
      throw new InterruptedException();
    }
    CrashTally tally = notes.tally(log, kind, on);
    for (long startNs = nowNs; !budget.spentAfter(tally, nowNs - startNs); nowNs += stateNs) {
      tally.addRun();
      tally.add(
          nowNs,
          new StateVerdict(
              new RecoveryFinding(1, RecoveryFinding.ContentFault.NONE, "", 1),
              2,
              loses ? new StateVerdict.LostRecords(1, 1, 0, 0) : StateVerdict.LostRecords.NONE));
    }
    notes.add(
        new CrashLoop()
            .row(log, kind, on, tally)
            .lacking(firstGap.filter(_ -> notes.isFirstRound())));
  }

  private List<CrashRow> run(List<TestedLog> logs, long seconds, String... named) throws Exception {
    CrashOptions options =
        new CrashOptions(
            SessionOptions.in(Path.of("unused")),
            logs,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            List.of(named),
            Optional.empty(),
            Optional.empty(),
            CrashExtent.QUICK,
            Optional.empty(),
            Optional.of(seconds * SECOND_NS),
            1);
    List<LabWork<?>> labs = new ArrayList<>();
    labs.add(lab(logs, CrashClass.SIMULATED, "simulated", SECOND_NS / 100));
    Stream.of("ext4", "xfs", "btrfs")
        .forEach(on -> labs.add(lab(logs, CrashClass.EIO, on, realStateNs)));
    nowNs = 0;
    schedule = new LabSchedule(options, notes, () -> nowNs);
    schedule.run(labs);
    return notes.rows();
  }

  private static List<Gap> gaps(List<CrashRow> rows) {
    return rows.stream()
        .flatMap(row ->
            row.judged() instanceof Verdict.NotJudged(Gap gap) ? Stream.of(gap) : Stream.empty())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {202, 240, 3_600})
  void shouldLeaveNoRowWithTooFewStatesAndEndOnTime(long seconds) throws Exception {
    List<CrashRow> rows = run(FOUR, seconds);
    assertEquals(16, rows.size());
    assertEquals(List.of(), gaps(rows));
    assertEquals((double) seconds, nowNs / 1e9, 4);
    assertEquals(List.of(), schedule.unfinished());
  }

  @ParameterizedTest
  @CsvSource({"1, 500", "100, 500", "300, 5000"})
  void shouldAdviseATimeThatIsEnough(long seconds, long stateMs) throws Exception {
    realStateNs = stateMs * 1_000_000;
    List<CrashRow> rows = run(FOUR, seconds);
    assertEquals(16, rows.size());
    assertEquals((double) seconds, nowNs / 1e9, 5);
    List<String> remedies = gaps(rows).stream().map(Gap::remedy).distinct().toList();
    assertTrue(String.join("", remedies).matches("use --time \\d+m"), remedies::toString);

    notes = new CrashNotes(_ -> {}, _ -> {});
    assertEquals(
        List.of(), gaps(run(FOUR, 60 * Long.parseLong(remedies.getFirst().replaceAll("\\D", "")))));
  }

  @Test
  void shouldNotLetMoreStatesHideAGap() throws Exception {
    firstGap = Optional.of(new Gap("steps were missed", "allow tracing"));
    for (CrashRow row : run(FOUR, 3_600)) {
      assertEquals(firstGap.get(), row.gap());
      assertTrue(row.outcome().statesDistinct() > 100);
    }
  }

  @Test
  void shouldResumeTheRowsThatHaveNotHadTheirShare() throws Exception {
    interruptedAtNs = 1_500 * SECOND_NS;
    assertThrows(InterruptedException.class, () -> run(FOUR, 3_600));
    List<CrashRow> kept =
        notes.rows().stream().filter(row -> !schedule.unfinished().contains(row)).toList();
    assertEquals(4, kept.size());

    interruptedAtNs = Long.MAX_VALUE;
    notes = new CrashNotes(_ -> {}, _ -> {});
    kept.forEach(notes::add);
    List<CrashRow> rows = run(FOUR, 3_600);
    assertEquals(16, rows.size());
    assertTrue(rows.containsAll(kept));
    assertEquals(2_400, nowNs / 1e9, 60);
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, false, 2",
    "false, true, false, 4",
    "true, false, false, 4",
    "true, true, true, 4"
  })
  void shouldSkipOnlyUnnamedFileSystemsOfABrokenThirdPartyLog(
      boolean foreign, boolean broken, boolean named, int rows) throws Exception {
    loses = broken;
    List<TestedLog> log = List.of(foreign ? TestedLog.foreign("plain-file") : FOUR.getFirst());
    assertEquals(rows, (named ? run(log, 240, "ext4", "xfs", "btrfs") : run(log, 240)).size());
  }
}
