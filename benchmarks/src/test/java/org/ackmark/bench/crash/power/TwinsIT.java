package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.driver.Commands;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.driver.DriverKills;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.show.crash.LossTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tells correct programs from their wrong twins, also if they depend on their surroundings. */
@Timeout(600)
class TwinsIT extends SharedHarness {
  private static final long SEED = Long.getLong("seed", 20_270_105);
  private static final String REPLACE = "seq 2000 >t; sync t; mv t f; sync .";

  @TempDir private Path outside;
  private CrashNotes notes;

  private Driver journal(String arguments) throws Exception {
    Path source = Path.of(TwinsIT.class.getResource("journal.c").toURI());
    Path program = outside.resolve("journal");
    Process compiler =
        new ProcessBuilder("sh", "-c", "cc -o %s %s".formatted(program, source)).start();
    assumeTrue(compiler.waitFor() == 0, "SKIPPED: it needs a C compiler");
    return Driver.of(program + " " + arguments, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
        .withOperations(40);
  }

  private static Driver command(String prepare, String run, String check) {
    return Driver.of(run, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
        .withCommands(new Commands(prepare, check, 60_000_000_000L, true));
  }

  private CrashRow cutPower(Driver driver) throws Exception {
    notes = new CrashNotes(_ -> {}, _ -> {});
    new PowerTrial(harness, new SmallestFailures(outside, 1), new SplittableRandom(SEED))
        .run(DriverRuns.of(driver, harness), StateBudget.ofStates(1), notes);
    return notes.rows().getLast();
  }

  private CrashRow kill(Driver driver) throws Exception {
    notes = new CrashNotes(_ -> {}, _ -> {});
    new DriverKills(outside.resolve("killed"), "any", SEED, StateBudget.ofStates(30))
        .run(List.of(driver), notes);
    return notes.rows().getLast();
  }

  private static void assumeOwnMounts() throws Exception {
    Process trial =
        new ProcessBuilder("sh", "-c", "unshare --pid --fork --mount-proc true").start();
    assumeTrue(trial.waitFor() == 0, "SKIPPED: /proc can't be mounted here");
  }

  private void assertVerdict(CrashVerdict wanted, CrashRow row) {
    assertEquals(wanted, row.verdict(), () -> row + " " + notes.failures() + " seed=" + SEED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dsync", "mmap", "range", "lock", "torn"})
  void shouldFailOnlyTheWrongTwin(String style) throws Exception {
    assertVerdict(CrashVerdict.KEPT, cutPower(journal(style + " right")));
    assertEquals(List.of(), notes.warnings().stream().filter(it -> it.contains("check")).toList());
    assertTrue(notes.covered().getFirst().contains("journal"));
    assertTrue(notes.covered().contains("writing after a power loss"));
    assertVerdict(CrashVerdict.BROKEN, cutPower(journal(style + " wrong")));
    if (style.equals("torn")) {
      assertTrue(notes.failures().getFirst().found().contains("after an earlier crash"));
      assertEquals(List.of(), notes.failures().getFirst().diagnosis().causes());
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "false, 0.3"})
  void shouldFindAnAppendBehindAFileThatEndsWithinARecord(boolean repairs, String pauseS)
      throws Exception {
    assumeTrue(harness.testedFs().type() == FileSystemType.EXT4, "SKIPPED: only ext4 tears so");
    String script =
        """
        cd "$2"; touch log
        intact() { head -n $(wc -l <log) log | tr '\\0' x | awk '!/^k[0-9-]+ v 0+$/ || length($3) != 300 { exit } 1'; }
        if [ $1 = run ]; then
          if %s; then truncate -s $(intact | wc -c) log; sync log; fi
          i=0; while i=$((i + 1)); do
            echo "begin $i put k$$-$i v"; printf 'k%%s v %%0300d\\n' $$-$i 0 >>log; sync log; echo "ack $i"; sleep %s
          done
        elif [ $1 = check ]; then
          intact | awk '{ print "have", $1, $2 } END { print "end", NR }'
        fi
        """
            .formatted(repairs, pauseS);
    Path file = Files.writeString(outside.resolve("lines.sh"), script);
    Driver driver =
        Driver.of("sh " + file, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG).withOperations(10);
    assertVerdict(repairs ? CrashVerdict.KEPT : CrashVerdict.BROKEN, cutPower(driver));
    assertTrue(notes.covered().contains("a file that ends within an appended record"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFailAnUnsyncedRenameThatExt4HidesOnlyIfTheFileMatters(boolean matters)
      throws Exception {
    assumeTrue(harness.testedFs().type() == FileSystemType.EXT4, "SKIPPED: only ext4 hides it");
    String check = "grep -x -e old -e new " + (matters ? "f" : "g");
    CrashRow row = cutPower(command("echo old | tee f >g", "echo new >t; mv t f", check));
    assertVerdict(matters ? CrashVerdict.BROKEN : CrashVerdict.KEPT, row);
    String said = matters ? notes.failures().getFirst().found() : notes.covered().getLast();
    assertTrue(said.contains(HiddenReplacements.WHERE), said);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRunACommandAgainAfterItsAppendWasTorn(boolean repairs) throws Exception {
    assumeTrue(harness.testedFs().type() == FileSystemType.EXT4, "SKIPPED: only ext4 tears so");
    String repair = "truncate -s $(head -n $(wc -l <log) log | wc -c) log; ";
    String run = (repairs ? repair : "") + "printf 'new%0200d\\n' 0 >>log; sync log";
    String check = "[ $ACKMARK_DONE = 0 ] || tail -1 log | grep -aqx 'new0*'";
    CrashRow row = cutPower(command("printf '%04000d\\n' 0 >log", run, check));
    assertVerdict(repairs ? CrashVerdict.KEPT : CrashVerdict.BROKEN, row);
    assertTrue(notes.covered().contains(LossTable.TORN_APPEND));
  }

  @Test
  void shouldNotLetAKilledProgramFindItselfInItsLockFile() throws Exception {
    assertVerdict(CrashVerdict.KEPT, kill(journal("lock right")));
    assertVerdict(CrashVerdict.BROKEN, kill(journal("lock wrong")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRestartAProgramAfterEachKillThatMayHaveTornARecord(boolean repairs) throws Exception {
    // Only the first record of a log takes two writes, so no random kill tears it.
    String script =
        """
        cd "$2"; touch log
        if [ $1 = run ]; then
          if %s && [ -n "$(tail -c1 log)" ]; then : >log; fi
          i=0; while i=$((i + 1)); do
            key=k$$-$i; echo "begin $i put $key v"
            if [ -s log ]; then echo "$key v" >>log; else printf '%%s ' $key >>log; echo v >>log; fi
            echo "ack $i"
          done
        elif [ $1 = check ]; then
          awk 'NF != 2 { exit } { print "have", $0; n++ } END { print "end", n + 0 }' log
        fi
        """
            .formatted(repairs);
    Path file = Files.writeString(outside.resolve("lines.sh"), script);
    notes = new CrashNotes(_ -> {}, _ -> {});
    new DriverKills(outside.resolve("killed"), "any", SEED, StateBudget.ofStates(1))
        .run(
            List.of(
                Driver.of("sh " + file, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
                    .withOperations(5)),
            notes);
    assertEquals(repairs, notes.failures().isEmpty(), notes.failures()::toString);
  }

  @Test
  void shouldShowAProgramThePathThatItHasStored() throws Exception {
    String prepare = "seq 1000 >f; pwd >path";
    String check = "grep -qx 1000 \"$(cat path)/f\"";
    assertVerdict(CrashVerdict.KEPT, cutPower(command(prepare, REPLACE, check)));
    // At another path, this check would begin anew and pass.
    String forgiving = "[ -d \"$(cat path)\" ] || exec mkdir -p \"$(cat path)\"; " + check;
    assertVerdict(CrashVerdict.BROKEN, cutPower(command(prepare, "seq 2000 >f", forgiving)));
  }

  @Test
  void shouldShowAProgramOnlyItsOwnProcesses() throws Exception {
    Driver driver =
        command(
            "seq 1000 >f", REPLACE, "read -r self _ </proc/self/stat; [ $self = $$ ] && [ -s f ]");
    assumeOwnMounts();
    assertVerdict(CrashVerdict.KEPT, cutPower(driver));
    assertEquals(List.of(), notes.warnings().stream().filter(it -> it.contains("check")).toList());
  }

  @Test
  void shouldNotLetAJvmMeetTheLockOfAnotherWithItsProcessNumber() throws Exception {
    Path own =
        Path.of(
            "/tmp/hsperfdata_" + System.getProperty("user.name"),
            "" + ProcessHandle.current().pid());
    Driver driver = command("seq 1000 >f", REPLACE, "[ ! -e %s ] && [ -s f ]".formatted(own));
    assumeOwnMounts();
    assumeTrue(Files.exists(own), "SKIPPED: it needs a JVM with performance counters");
    assertVerdict(CrashVerdict.KEPT, kill(driver));
  }

  @Test
  void shouldNotBlameAProgramForChecksThatDisturbEachOther() throws Exception {
    String check =
        "mkdir %1$s/lock && sleep 0.02 && rmdir %1$s/lock && grep -qx 1000 f".formatted(outside);
    assertVerdict(CrashVerdict.KEPT, cutPower(command("seq 1000 >f", REPLACE, check)));
    assertTrue(notes.warnings().stream().anyMatch(it -> it.contains("checked alone")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNeitherPassNorBlameAProgramWithAnUnreliableCheck(boolean kills) throws Exception {
    String check = "echo >>%1$s/calls; [ $(($(wc -l <%1$s/calls) %% 7)) != 0 ]".formatted(outside);
    Driver driver = command("seq 1000 >f", REPLACE, check);
    CrashRow row = kills ? kill(driver) : cutPower(driver);
    assertNotEquals(CrashVerdict.KEPT, row.verdict());
    assertTrue(row.gap().reason().contains("unreliable"), row::toString);
    assertEquals(List.of(), notes.failures());
  }

  @Test
  void shouldNotCallAFailureUnreliableBecauseItsCheckRepairsIt() throws Exception {
    Driver driver = command("", "touch lock; sleep 0.02; rm lock", "! rm lock");
    assertVerdict(CrashVerdict.BROKEN, kill(driver));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          state   | grep -q . %s | true
          state   | test -s %s | true
          state   | read -r _ <>%s | true
          state   | python3 -c "import mmap; mmap.mmap(3, 0)" 3<>%s | true
          log     | cat %1$s >&2; echo checked >>%1$s | false
          app.pid | read -r _ <%s | false
          """)
  void shouldNotJudgeAProgramWhoseCheckNeedsDataElsewhere(String name, String use, boolean needed)
      throws Exception {
    Path file = Files.writeString(outside.resolve(name), "old\n");
    String run = "echo new >%s; %s".formatted(file, REPLACE);
    DriverRuns runs = DriverRuns.of(command("", run, use.formatted(file)), harness);
    if (needed) {
      notes = new CrashNotes(_ -> {}, _ -> {});
      new PowerTrial(harness, new SmallestFailures(outside, 1), new SplittableRandom(SEED))
          .run(runs, StateBudget.ofStates(1), notes);
      assertVerdict(CrashVerdict.SKIPPED, notes.rows().getLast());
      assertTrue(notes.rows().getLast().reason().contains(file.toString()));
    } else {
      assertDoesNotThrow(runs::next);
    }
  }
}
