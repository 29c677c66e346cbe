package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs programs without keys in a real directory, which needs no privileges. */
@Timeout(120)
class CommandsIT {
  private static final long MINUTE_NS = 60_000_000_000L;

  @TempDir private Path folder;

  private static Driver commands(String prepare, String run, String check, long cutAfterNs) {
    return Driver.of(run, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
        .withCommands(new Commands(prepare, check, cutAfterNs, true));
  }

  private String refusal(String run, String check) {
    Driver driver = commands("", run, check, MINUTE_NS);
    return assertThrows(UsageException.class, () -> driver.tryOut(folder.resolve("tried")))
        .getMessage();
  }

  @Test
  void shouldRefuseCommandsThatFailWithoutACrash() {
    assertEquals(
        "--check fails even when --run completes without a crash: it exited with code 3: no",
        refusal("true", "echo no; exit 3"));
    String early = refusal("touch f", "test -e f");
    assertTrue(early.contains("before --run has done anything"), early);
    String missing = refusal("./mine", "true");
    assertTrue(missing.startsWith("--run exited with code 127"), missing);
    assertTrue(missing.endsWith("your working directory is $ACKMARK_CWD"), missing);
  }

  @Test
  void shouldQuoteAHungCheckAndNotTheNoiseOfItsKill() throws Exception {
    Driver hanging =
        Driver.of("true", "", DriverGuarantee.POWER, 1_000_000_000)
            .withCommands(new Commands("", "echo waiting; sleep 86400", MINUTE_NS, true));
    String found = hanging.judge(folder, new OperationHistory(Map.of()), 0).text();
    // On a busy machine it may not have said anything yet.
    assertTrue(found.matches(".* took longer than 1 s(; error output: waiting)?"), found);
  }

  @Test
  void shouldNotLetTheCheckCreateTheFilesOfAFirstStart() throws Exception {
    commands("", "true", "touch created", MINUTE_NS).prepare(folder);
    assertFalse(Files.exists(folder.resolve("created")));
  }

  @Test
  void shouldTellALostResultFromDamage() throws Exception {
    String check = "test ! -e damaged && { test $ACKMARK_DONE = 0 || test -e \"$ACKMARK_DIR/f\"; }";
    Driver driver = commands("", "echo ack 7; touch f", check, MINUTE_NS);
    OperationHistory history = new OperationHistory(Map.of());
    new RehearsedDriver(driver, true).runUntilPowerCut(folder, history, CallGate.OPEN, () -> {});
    long endNs = history.acknowledgements().getFirst().atNs();
    assertTrue(driver.judge(folder, history, endNs).isIntact());

    Files.delete(folder.resolve("f"));
    assertTrue(driver.judge(folder, history, endNs - 1).isIntact());
    assertEquals("run", driver.judge(folder, history, endNs).oldestLost().id());

    Files.createFile(folder.resolve("damaged"));
    StateVerdict damaged = driver.judge(folder, history, endNs);
    assertEquals(ContentFault.REFUSED, damaged.found().fault());
    assertNull(damaged.oldestLost());
  }

  private CrashNotes killed(Driver driver) throws Exception {
    assumeTrue(
        RehearsedDriver.obstacle().isEmpty(), () -> "SKIPPED: " + RehearsedDriver.obstacle());
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    new DriverKills(folder.resolve("killed"), "any", 1, StateBudget.ofStates(1))
        .run(List.of(driver), notes);
    return notes;
  }

  @Test
  void shouldKillACommandBetweenTwoCallsThatAreMicrosecondsApart() throws Exception {
    assertTrue(
        killed(commands("echo old >f", ": >lock; echo new >f", "test -s f", MINUTE_NS))
            .rows()
            .getFirst()
            .broken());
    assertEquals(
        CrashVerdict.KEPT,
        killed(commands("echo old >f", "echo new >t; mv t f", "test -s f", MINUTE_NS))
            .rows()
            .getFirst()
            .verdict());
  }

  @Test
  void shouldNotEndTheTestWhileABackgroundJobHasWorkLeft() throws Exception {
    String run = ": >g; (sleep 0.05; echo new >f) >/dev/null 2>&1 &";
    assertTrue(
        killed(commands("echo old >f", run, "test -s f", MINUTE_NS)).rows().getFirst().broken());
  }

  @Test
  void shouldNotPassACommandThatWritesOnlyOutsideTheTestDirectory() throws Exception {
    CrashRow row = killed(commands("", "echo new >../f", "true", MINUTE_NS)).rows().getFirst();
    assertEquals(CrashVerdict.NOT_JUDGED, row.verdict());
    assertTrue(row.reason().contains("changed no file"), row.reason());
  }

  @Test
  void shouldNotPassAnUnfinishedCommandUnlessTheUserChoseTheCut() {
    Driver chosen = commands("", "sleep 86400", "true", MINUTE_NS);
    Driver byDefault = chosen.withCommands(new Commands("", "true", Commands.CUT_AFTER_NS, false));
    assertTrue(
        new RehearsedDriver(byDefault, false)
            .unfinished()
            .orElseThrow()
            .reason()
            .contains("after 30s"));
    assertTrue(new RehearsedDriver(byDefault, true).unfinished().isEmpty());
    assertTrue(new RehearsedDriver(chosen, false).unfinished().isEmpty());
  }

  @Test
  void shouldKillACommandThatNeverEndsWhileItWorks() throws Exception {
    Driver inPlace = commands("echo old >f", ": >f; sleep 86400", "test -s f", 200_000_000);
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    new DriverKills(folder.resolve("killed"), "any", 1, StateBudget.ofStates(100))
        .run(List.of(inPlace), notes);
    assertEquals(
        "after a crash during the command, the check exited with code 1",
        notes.failures().getFirst().found());
    assertEquals(
        "ackmark crash --class kill --prepare 'echo old >f' --run ': >f; sleep 86400' --check 'test"
            + " -s f' --cut-after 200ms",
        inPlace.again(CrashClass.KILL));
  }
}
