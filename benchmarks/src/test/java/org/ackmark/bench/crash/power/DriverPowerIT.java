package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.driver.Commands;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power of drivers in three languages on ext4: each correct, and with one mistake that a
 * user might make.
 */
@Timeout(300) // takes some seconds on an idle machine
class DriverPowerIT {
  private static final Path DRIVERS = Path.of("drivers").toAbsolutePath();
  private static final long STATES = 10;
  private static final long SEED = Long.getLong("seed", 20_261_221);

  @TempDir private static Path folder;
  private static PowerHarness harness; // null if this machine can't cut the power

  enum Mistake {
    NONE("rightly"),
    NEVER_SYNCS("never-syncs"),
    ACKNOWLEDGES_FIRST("acknowledges-first"),
    FORGETS_DIRECTORY("forgets-directory");

    private final String argument; // of the driver in C

    Mistake(String argument) {
      this.argument = argument;
    }
  }

  enum Language {
    /** Returns the published driver, with lines removed or moved. */
    SHELL {
      private static final String SYNC_FILE = "    sync new\n";
      private static final String SYNC_FOLDER =
          "    sync . # without it, the new name may be lost\n";
      private static final String ACKNOWLEDGE = "    echo \"ack $i\"\n";

      @Override
      String driver(Mistake mistake) throws IOException {
        String text = Files.readString(DRIVERS.resolve("files"));
        for (String line : List.of(SYNC_FILE, SYNC_FOLDER, ACKNOWLEDGE)) {
          assertTrue(text.contains(line), "the driver has other lines now");
        }
        String other =
            switch (mistake) {
              case NONE -> text;
              case NEVER_SYNCS -> text.replace(SYNC_FILE, "").replace(SYNC_FOLDER, "");
              case ACKNOWLEDGES_FIRST ->
                  text.replace(ACKNOWLEDGE, "").replace(SYNC_FOLDER, ACKNOWLEDGE + SYNC_FOLDER);
              case FORGETS_DIRECTORY -> text.replace(SYNC_FOLDER, "");
            };
        return "sh " + Files.writeString(folder.resolve(mistake.argument), other);
      }
    },

    /** A driver that is compiled here. */
    C {
      @Override
      String driver(Mistake mistake) throws Exception {
        Path source = Path.of(DriverPowerIT.class.getResource("files.c").toURI());
        Path program = folder.resolve("files");
        assumeSucceeds("a C compiler", "cc -o %s %s".formatted(program, source));
        return program + " " + mistake.argument;
      }
    },

    /** The published driver, whose arguments say what it syncs. */
    PYTHON {
      private static final String SYNC_FOLDER = "        if \"directory\" in synced:\n";
      private static final String ACKNOWLEDGE = "        print(\"ack\", i, flush=True)\n";

      @Override
      String driver(Mistake mistake) throws Exception {
        Path published = DRIVERS.resolve("renamed-files");
        return switch (mistake) {
          case NONE -> python(published, "file directory");
          case NEVER_SYNCS -> python(published, "");
          case FORGETS_DIRECTORY -> python(published, "file");
          case ACKNOWLEDGES_FIRST -> {
            String text = Files.readString(published);
            assertTrue(text.contains(SYNC_FOLDER) && text.contains(ACKNOWLEDGE), "other lines");
            String hasty =
                text.replace(ACKNOWLEDGE, "").replace(SYNC_FOLDER, ACKNOWLEDGE + SYNC_FOLDER);
            yield python(Files.writeString(folder.resolve("hasty.py"), hasty), "file directory");
          }
        };
      }
    };

    /** Returns the command of a driver that makes this mistake. */
    abstract String driver(Mistake mistake) throws Exception;
  }

  private static String python(Path driver, String arguments) throws Exception {
    // a version manager takes seconds to start Python, so prefer the system's
    String python =
        Files.isExecutable(Path.of("/usr/bin/python3")) ? "/usr/bin/python3" : "python3";
    assumeSucceeds("Python 3 with sqlite3", python + " -c 'import sqlite3'");
    return "%s %s %s".formatted(python, driver, arguments);
  }

  private static void assumeSucceeds(String needed, String command) throws Exception {
    Process process = new ProcessBuilder("sh", "-c", command).inheritIO().start();
    assumeTrue(process.waitFor() == 0, "SKIPPED: it needs " + needed);
  }

  @BeforeAll
  static void open() throws IOException {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    FileSystemLike ext4 = new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());
    harness = PowerHarness.open(ext4, folder.resolve("harness"));
  }

  @AfterAll
  static void close() throws IOException {
    if (harness != null) {
      harness.close();
    }
  }

  /** Cuts the power of a driver, and returns what it lost; fails if nothing was tested. */
  private static CrashNotes crash(Language language, Mistake mistake) throws Exception {
    return crash(language.driver(mistake));
  }

  private static CrashNotes crash(String command) throws Exception {
    return crash(
        Driver.of(command, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG).withOperations(40));
  }

  private static CrashNotes crash(Driver driver) throws Exception {
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    Path failed = Files.createTempDirectory(folder, "failed");
    new PowerTrial(harness, new SmallestFailures(failed), new SplittableRandom(SEED))
        .run(DriverRuns.of(driver, harness), StateBudget.ofStates(STATES), notes);
    CrashRow power = notes.rows().getLast();
    assertEquals(CrashClass.POWER, power.crashClass());
    assertTrue(power.outcome().acknowledgedRecords().max() > 0, "nothing was acknowledged");
    return notes;
  }

  private static void assertCaught(CrashNotes notes) {
    assertTrue(notes.rows().getLast().broken(), () -> notes.rows() + " seed=" + SEED);
    assertFalse(notes.failures().isEmpty());
  }

  /** Also requires these words in a cause, if this kernel can trace calls. */
  private static void assertCaught(CrashNotes notes, String cause) {
    assertCaught(notes);
    List<Diagnosis> traced =
        notes.failures().stream()
            .map(FailingState::diagnosis)
            .filter(why -> why.timeline() != null)
            .toList();
    assertTrue(
        traced.isEmpty()
            || traced.stream()
                .flatMap(why -> why.proved().stream())
                .anyMatch(each -> each.sentence().contains(cause)),
        () -> traced.stream().map(Diagnosis::causes).toList() + " seed=" + SEED);
  }

  @ParameterizedTest
  @EnumSource
  void shouldFindNoLossInADriverThatSyncsBeforeItAcknowledges(Language language) throws Exception {
    CrashNotes notes = crash(language, Mistake.NONE);
    assertEquals(List.of(), notes.failures(), () -> "seed=" + SEED);
    assertEquals(
        CrashVerdict.KEPT, notes.rows().getLast().verdict(), () -> notes.rows() + " seed=" + SEED);
  }

  @ParameterizedTest
  @EnumSource
  void shouldCatchADriverThatNeverSyncs(Language language) throws Exception {
    assertCaught(crash(language, Mistake.NEVER_SYNCS));
  }

  @ParameterizedTest
  @EnumSource
  void shouldCatchADriverThatAcknowledgesBeforeItsSync(Language language) throws Exception {
    assertCaught(crash(language, Mistake.ACKNOWLEDGES_FIRST), "`ack ");
  }

  /** Neither ext4 nor xfs makes a new name durable before a sync. */
  @ParameterizedTest
  @EnumSource
  void shouldCatchADriverThatForgetsToSyncTheDirectory(Language language) throws Exception {
    assertCaught(
        crash(language, Mistake.FORGETS_DIRECTORY), "directory was not synced after the rename");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCatchADirectWriteThatOnlyTheLackOfFuaSaves(boolean syncs) throws Exception {
    Path source = Path.of(DriverPowerIT.class.getResource("direct.py").toURI());
    Driver driver =
        Driver.of(
                python(source, syncs ? "syncs" : "hopes"),
                "",
                DriverGuarantee.POWER,
                Driver.UNLESS_HUNG)
            .withOperations(100);
    DriverRun run = DriverRuns.of(driver, harness).next();
    assumeTrue(run.calls().missing().isEmpty(), "SKIPPED: " + run.calls().missing());

    PowerTally tally = newTally();
    tally.beginRun();
    tally.checkWithFua(run);
    assertEquals(!syncs, tally.isBroken(CrashClass.POWER));
  }

  /** Alone, the command ends before ext4 has written anything, and no state has the file. */
  @Test
  void shouldFindAnEmptyFileThatOnlyANeighboursSyncReveals() throws Exception {
    FailingState empty = crash(command("date >new; mv new f")).failures().getFirst();
    Path file = Path.of(empty.replay().replace("ackmark crash --replay ", ""));
    assertFalse(Reproducer.read(file).again(folder.resolve("empty")).valid());
    assertEquals(List.of(), crash(command("date >new; sync new; mv new f")).failures());
  }

  @Test
  void shouldNotEndBeforeANeighbourWasTriedHoweverFewStatesAreWanted() throws Exception {
    DriverRuns runs = DriverRuns.of(command("date >new; sync new; mv new f"), harness);
    new PowerTrial(harness, new SmallestFailures(folder.resolve("few")), new SplittableRandom(SEED))
        .run(runs, StateBudget.ofStates(1), new CrashNotes(_ -> {}, _ -> {}));
    assertTrue(runs.recorded().get() >= 2, runs.recorded()::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotPassACommandSilentlyThatNeverEnded(boolean ends) throws Exception {
    Driver driver =
        command(ends ? "true" : "sleep 60")
            .withCommands(new Commands("", "true", ends ? 60_000_000_000L : 50_000_000, true));
    DriverRun run = DriverRuns.of(driver, harness).next();
    assumeTrue(run.calls().missing().isEmpty(), "SKIPPED: " + run.calls().missing());
    assertEquals(ends, run.warning().isEmpty());
  }

  @Test
  void shouldNotPassWithoutATrace() throws Exception {
    DriverRuns traced = DriverRuns.of(command("date >new; sync new; mv new f"), harness);
    PowerTrial.Runs untraced =
        new PowerTrial.Runs() {
          @Override
          public CrashedLog log() {
            return traced.log();
          }

          @Override
          public CrashableRun next() throws IOException, InterruptedException {
            return traced.next().withCalls(RecordedCalls.none("no tracefs"));
          }

          @Override
          public Optional<DriverRuns> program() {
            return traced.program();
          }

          @Override
          public Optional<ShortRuns> shortRuns() {
            return traced.shortRuns();
          }

          @Override
          public PowerTrial.Runs mountedWith(String options) {
            return traced.mountedWith(options);
          }
        };
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    new PowerTrial(harness, new SmallestFailures(folder, 0), new SplittableRandom(SEED))
        .run(untraced, StateBudget.ofStates(1), notes);
    assertTrue(notes.rows().getLast().gap().reason().contains("no tracefs"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"f", "spare"})
  void shouldStillReplayASavedTruncation(String rewritten) throws Exception {
    Driver driver =
        command("echo new >" + rewritten)
            .withCommands(
                new Commands("echo old >f; echo old >spare", "test -s f", 60_000_000_000L, true));
    DriverRun run = DriverRuns.of(driver, harness).next();
    assumeTrue(run.calls().missing().isEmpty(), "SKIPPED: " + run.calls().missing());
    FileCall call =
        run.calls().list().stream()
            .filter(c -> c.kind() == FileCall.Kind.TRUNCATE)
            .findFirst()
            .orElseThrow();
    int cut = run.trace().firstAfter(call.startNs());
    CrashState state =
        new CrashState(CrashState.Shape.TRUNCATED, run.trace().durable(cut), cut, List.of());
    var verdict =
        harness
            .lanes()
            .first()
            .judge(run, state, new TracePlayer(run.trace()).image(state))
            .orElseThrow();
    assertEquals(rewritten.equals("f"), verdict.breaks(run.log(), CrashClass.POWER));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo new >f",
        ": >lock; echo new >f; rm lock",
        "echo new >g; echo new >f",
        "echo new >t; sync t; mv t f; echo newer >f"
      })
  void shouldFindAFileThatIsEmptyOnlyForMicroseconds(String run) throws Exception {
    Commands commands =
        new Commands("echo old >f; echo old >g", "test -s f", 60_000_000_000L, true);
    assertCaught(crash(command(run).withCommands(commands)), "`f` was truncated by `open");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldStepAProgramThatNeedsIoUringAndStateTheLimit(boolean needs) throws Exception {
    String setUp = "perl -e '$p = chr(0) x 120; exit(syscall(425, 1, $p) < 0)'";
    assumeSucceeds("Perl and io_uring", setUp);
    DriverRuns runs = DriverRuns.of(command(setUp + (needs ? " &&" : ";") + " mkdir a"), harness);

    assertEquals(needs, FullAtStep.plan(runs).gap().isPresent(), "the first run refuses it");
    assertEquals(Optional.empty(), FullAtStep.plan(runs).gap());
    assertEquals(needs, runs.rehearsed().limit().isPresent());
  }

  private static PowerTally newTally() {
    return new PowerTally(
        harness,
        new SmallestFailures(folder, 0),
        new SplittableRandom(SEED),
        TestedLog.of(WalOptions.of(Variant.GROUP)).log(), // only names the tallies
        new CrashNotes(_ -> {}, _ -> {}));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFindAMarkerThatIsWrittenBackBeforeItsData(boolean ordered) throws Exception {
    String run =
        "echo begin >log; date >b; %s echo commit >>log".formatted(ordered ? "sync b;" : "");
    Driver driver =
        command(run)
            .withCommands(
                new Commands("", "! grep -qs commit log || test -s b", 60_000_000_000L, true));
    PowerTally tally = newTally();
    assertEquals(
        Optional.empty(),
        new CrashesBetweenSteps(DriverRuns.of(driver, harness), tally, 100, SEED).run(() -> false));
    assertEquals(!ordered, tally.isBroken(CrashClass.KERNEL));
  }

  @Test
  void shouldNotPassACommandWhoseStepsWereNotAllTried() throws Exception {
    DriverRuns runs = DriverRuns.of(command("mkdir a b c"), harness);
    assertTrue(
        new CrashesBetweenSteps(runs, newTally(), 1, SEED)
            .run(() -> false)
            .orElseThrow()
            .remedy()
            .contains("--states 3"));
    assertEquals(
        Optional.of(StateBudget.OUT_OF_TIME),
        new CrashesBetweenSteps(runs, newTally(), 2, SEED).run(() -> true));
  }

  private static Driver command(String run) {
    return Driver.of(run, "", DriverGuarantee.POWER, 60_000_000_000L)
        .withCommands(new Commands("", "test ! -e f -o -s f", 60_000_000_000L, true));
  }

  @Test
  void shouldFindALossOnlyInTheUnsafeSettingOfSqlite() throws Exception {
    assertEquals(List.of(), crash(python(DRIVERS.resolve("sqlite"), "wal full")).failures());
    assertCaught(crash(python(DRIVERS.resolve("sqlite"), "wal off")), "sync");
  }

  @Test
  void shouldRepeatTheRecoveryOfAnyStateOfARunThatBrokeItsPromise() throws Exception {
    FailingState failure = crash(Language.SHELL, Mistake.FORGETS_DIRECTORY).failures().getFirst();
    Path file = Path.of(failure.replay().replace("ackmark crash --replay ", ""));
    Reproducer stored = Reproducer.read(file);
    assertFalse(stored.again(folder.resolve("again")).valid());
    RecoveryFinding first = stored.at(0).again(folder.resolve("first"));
    assertTrue(first.valid(), first.detail());
    assertEquals("all 0 acknowledged operations are present", first.detail());
    assertThrows(IllegalArgumentException.class, () -> stored.at(Integer.MAX_VALUE));
    List<String> names = new ArrayList<>();
    stored.mount(
        folder.resolve("mounted"),
        files -> names.addAll(List.of(Objects.requireNonNull(files.toFile().list()))));
    assertTrue(names.contains("new"), names.toString());
  }
}
