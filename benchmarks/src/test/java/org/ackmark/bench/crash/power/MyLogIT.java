package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.show.crash.LossTable;
import org.ackmark.wal.spi.ForeignLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the template for a user's own log. It is in no build, because users compile it. */
@Timeout(300)
class MyLogIT {
  private static final String NAME = "my-log";
  private static final int STATES = 10;
  private static final Load SHORT = new Load(50, 1, 8, 0, 100_000);
  private static final FileSystemLike EXT4 =
      new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());

  @TempDir private Path folder;
  private Optional<String> leaked;
  private final long seed = Long.getLong("seed", 20_261_221);

  private void use(OwnLogSource source) throws IOException {
    Path classes = source.compile(Files.createDirectory(folder.resolve("classes")));
    ClassPath.add(List.of(new Plugin(List.of(classes), List.of())));
  }

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  /** Returns the number of power-loss states in which the log lacks an acknowledged record. */
  private int broken() throws Exception {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    AtomicInteger broken = new AtomicInteger();
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      RecordScript script = RecordScript.ofNumbered(seed, 100, 100);
      RecordedRun run =
          harness.recorder().record(TestedLog.foreign(NAME), harness.testedFs(), script, 0, SHORT);
      List<StateSelection.Chosen> states =
          new ArrayList<>(StateSelection.of(run.trace(), STATES, seed));
      assertFalse(states.isEmpty());
      states.addAll(StateSelection.these(run.trace(), EarlyAcknowledgement.states(run)));
      harness
          .lanes()
          .judge(
              run,
              states,
              () -> false,
              (state, verdict, lane) ->
                  broken.addAndGet(verdict.breaks(run.log(), state.state().crashClass()) ? 1 : 0));
    }
    return broken.get();
  }

  @Test
  void shouldLoseNothingWithoutPower() throws Exception {
    use(OwnLogSource.template());
    assertEquals(0, broken(), () -> "seed=" + seed);
  }

  /** The control for the test above. */
  @Test
  void shouldBeCaughtIfItForgetsItsSync() throws Exception {
    use(OwnLogSource.template().with("attempt(() -> file.getFD().sync());", ""));
    assertTrue(broken() > 0, () -> "seed=" + seed);
  }

  @Test
  void shouldNotLeaveAForgottenSyncWithoutACause() throws Exception {
    use(OwnLogSource.template().with("attempt(() -> file.getFD().sync());", ""));
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      RecordedRun run =
          (RecordedRun)
              new LogRuns(TestedLog.foreign(NAME), harness, new SplittableRandom(seed)).next();
      assumeTrue(run.calls().missing().isEmpty(), "SKIPPED: " + run.calls().missing());
      CrashState state = CrashState.atEnd(run.trace(), CrashState.Shape.KEPT);
      RecoveryLane lane = harness.lanes().first();
      var verdict = lane.judge(run, state, new TracePlayer(run.trace()).image(state)).orElseThrow();

      var why = run.diagnose(state, verdict, lane);

      assertTrue(
          why.proved().stream().anyMatch(c -> c.sentence().contains("any sync of `my.log`")),
          why::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldBeCaughtOnlyIfItAppendsBehindATornRecord(boolean cutsOff) throws Exception {
    String seek = "file.seek(end);";
    use(
        cutsOff
            ? OwnLogSource.template()
            : OwnLogSource.template()
                .with("file.setLength(end);", "")
                .with(seek, "file.seek(file.length());"));
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    TestedLog log = TestedLog.foreign(NAME);
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    SplittableRandom random = new SplittableRandom(seed);
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      PowerTally tally =
          new PowerTally(harness, new SmallestFailures(folder, 0), random, log.log(), notes);
      new CrashesAfterRecovery(LoneWriterRuns.of(log, harness, seed), 1, tally, random, notes)
          .run(() -> false);
      assertEquals(!cutsOff, tally.isBroken(CrashClass.KERNEL), () -> "seed=" + seed);
      assertEquals(cutsOff, notes.covered().contains(LossTable.TORN_APPEND));
    }
  }

  @Test
  void shouldStopAtATornRecordAndContinueThere() throws Exception {
    use(OwnLogSource.template());
    write(1, 2, 3);
    Path file = folder.resolve("my.log");
    try (FileChannel torn = FileChannel.open(file, StandardOpenOption.WRITE)) {
      torn.truncate(Files.size(file) - 1);
    }
    assertEquals(List.of(1L, 2L), write(4));
    Files.write(file, new byte[100], StandardOpenOption.APPEND); // a file that grew, and no data
    assertEquals(List.of(1L, 2L, 4L), write());
  }

  /** Opens the log, writes records of these values, and returns those that it held before. */
  private List<Long> write(long... values) throws Exception {
    List<Long> held = new ArrayList<>();
    try (ForeignLog log = Logs.foreign(NAME).orElseThrow().open(folder)) {
      log.replay((lsn, record) -> held.add(record.getLong()));
      for (long value : values) {
        log.await(log.append(ByteBuffer.allocate(Long.BYTES).putLong(0, value)));
      }
    }
    return held;
  }

  private List<Boolean> breaksItsWindow(OwnLogSource source) throws Exception {
    use(source);
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    TestedLog log = TestedLog.foreign(NAME + "-200ms");
    RunKind kind = RunKind.BEYOND_WINDOW;
    assertTrue(kind.appliesTo(log));
    List<Boolean> broken = new CopyOnWriteArrayList<>();
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      RecordedRun run =
          harness
              .recorder()
              .record(
                  log,
                  harness.testedFs(),
                  kind.script(seed),
                  0,
                  kind.load(log.spec().lossWindow()));
      harness
          .lanes()
          .judge(
              run,
              StateSelection.these(run.trace(), run.suspicious()),
              () -> false,
              (state, verdict, _) ->
                  broken.add(verdict.breaks(run.log(), state.state().crashClass())));
      leaked = harness.lanes().takeLeakedFile();
    }
    return broken;
  }

  @Test
  void shouldKeepTheWindowThatItDeclares() throws Exception {
    assertEquals(Set.of(false), Set.copyOf(breaksItsWindow(OwnLogSource.template())));
    assertEquals(Optional.empty(), leaked);
  }

  @Test
  void shouldBeCaughtIfItSyncsLaterThanItDeclaresOrLeaksItsFile() throws Exception {
    assertTrue(
        breaksItsWindow(
                OwnLogSource.template()
                    .with("interval.toNanos()", "5 * interval.toNanos()")
                    .with("file.close();", ""))
            .contains(true));
    assertEquals(Optional.of("my.log"), leaked);
  }
}
