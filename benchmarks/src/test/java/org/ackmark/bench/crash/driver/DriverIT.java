package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs drivers in a real directory, which needs no privileges. */
@Timeout(120)
class DriverIT {
  private static final long MINUTE_NS = 60_000_000_000L;

  @TempDir private Path folder;

  /** Returns a driver of these shell commands; $1 is the call, and $2 the directory. */
  private Driver driver(String commands) throws Exception {
    Path file = Files.writeString(folder.resolve("driver"), commands);
    return Driver.of("sh " + file, "", DriverGuarantee.POWER, MINUTE_NS);
  }

  private OperationHistory run(Driver driver, int operations) throws Exception {
    OperationHistory history = new OperationHistory(Map.of());
    driver.run(folder, history, new RunLength(operations, 0, MINUTE_NS), CallGate.OPEN, () -> {});
    return history;
  }

  private UsageException refused(String commands) throws Exception {
    Driver driver = driver(commands);
    return assertThrows(UsageException.class, () -> run(driver, 1_000));
  }

  @Test
  void shouldStopADriverWhoseOutputIsCollectedInABuffer() throws Exception {
    String loop = "i=0; while i=$((i + 1)); do echo begin $i put k $i; echo ack $i; done";
    UsageException refused = refused(loop + " | sed ''");
    assertTrue(refused.getMessage().contains("flush"), refused.getMessage());
    assertTrue(run(driver(loop), 1_000).acknowledged() >= 1_000);
  }

  @Test
  void shouldSayWhyADriverFailed() throws Exception {
    assertEquals(
        "the driver's run step exited with code 3: no space",
        refused("echo no space >&2; exit 3").getMessage());
    assertEquals(
        "the driver's prepare step exited with code 4",
        assertThrows(UsageException.class, () -> driver("exit 4").prepare(folder)).getMessage());
  }

  @Test
  void shouldRefuseARunThatAcknowledgedNothing() throws Exception {
    String why = refused("echo begin 1 put k v").getMessage();
    assertTrue(
        why.contains("without acknowledging an operation; it must stay in the foreground"), why);
    assertEquals(
        "the driver reported every operation as failed: no table",
        refused("echo begin 1 put k v; echo no table >&2; echo fail 1").getMessage());
  }

  @Test
  void shouldSayWhyAScriptThatIsThereIsNotFound() throws Exception {
    assertTrue(flaw("#!/bin/sh\r\nexit 0\r\n").contains("first line ends with a carriage return"));
    assertTrue(flaw("#!/no/python\n").contains("its interpreter /no/python does not exist"));
    assertEquals("the driver's prepare step exited with code 127", flaw("#!/bin/sh\nexit 127\n"));
  }

  private String flaw(String script) throws Exception {
    Path file = Files.writeString(folder.resolve("script"), script);
    assertTrue(file.toFile().setExecutable(true));
    Driver driver = Driver.of(file.toString(), "", DriverGuarantee.POWER, MINUTE_NS);
    return assertThrows(UsageException.class, () -> driver.prepare(folder)).getMessage();
  }

  @Test
  void shouldNotPassACheckThatFailsAfterItsList() throws Exception {
    String check = "[ $1 = check ] || exit 0; echo end 0; echo bad index >&2; ";
    Driver strict = driver(check + "[ ! -e $2/damaged ]").prepare(folder).driver();
    assertEquals(0, outcome(strict).refusedStarts());
    Files.createFile(folder.resolve("damaged"));
    assertEquals(
        "recovery failed: check exited with code 1: bad index",
        strict.judge(folder, new OperationHistory(Map.of()), 0).text());
    Driver careless = driver(check + "exit 1").prepare(folder).driver();
    assertEquals(0, outcome(careless).refusedStarts());
  }

  /** A busy machine may sleep for the whole time of a short run. */
  @Test
  void shouldNotEndARunBeforeItsFirstAcknowledgement() {
    assertFalse(new RunLength(1, 0, 5).isReached(0, 1_000));
    assertTrue(new RunLength(9, 0, 5).isReached(1, 1_000));
  }

  @Test
  void shouldEndWhateverADriverHasStarted() throws Exception {
    assumeTrue(
        Isolation.available() != Isolation.NONE, "SKIPPED: there are no PID namespaces here");
    String left = "86.400" + ProcessHandle.current().pid();
    run(
        driver(
            "(trap '' HUP TERM; sleep %s </dev/null >/dev/null 2>&1 &)\n".formatted(left)
                + "echo begin 1 put k v; echo ack 1; sleep 86400"),
        1);
    assertFalse(
        ProcessHandle.allProcesses()
            .anyMatch(process -> process.info().commandLine().orElse("").contains(left)));
  }

  @Test
  void shouldReportARecoveryTimeoutAsAFailure() throws Exception {
    Driver patient = driver("echo have k v; sleep 86400");
    Driver hasty = Driver.of(patient.command(), "", patient.promise(), 1_000_000);
    assertTrue(new KeyProtocol(hasty).check(folder).failure().orElse("").contains("longer than"));
    assertEquals(1, outcome(hasty).lateStarts());
    CrashOutcome failed = outcome(driver("exit 1"));
    assertEquals(1, failed.refusedStarts());
    assertEquals(0, failed.lateStarts());
  }

  private CrashOutcome outcome(Driver driver) throws Exception {
    StateVerdict judged = driver.judge(folder, new OperationHistory(Map.of()), 0);
    CrashTally tally = new CrashTally();
    tally.addRun();
    tally.add(1, judged);
    return tally.outcome(true);
  }

  @Test
  void shouldKeepPromiseAndQuotingInTheRepeatCommand() {
    Driver driver =
        Driver.of("./it's mine", "db", DriverGuarantee.parse("process,1s"), Driver.UNLESS_HUNG);
    assertEquals(
        "ackmark crash --class kill --exec './it'\\''s mine' --promise process,1s --user db",
        driver.again(CrashClass.KILL));
    Driver patient = Driver.of("./it", "", DriverGuarantee.POWER, 2 * MINUTE_NS);
    assertEquals(
        "ackmark crash --class kill --exec './it' --recover-within 2min",
        patient.again(CrashClass.KILL));
  }

  @Test
  void shouldCatchADriverThatAcknowledgesBeforeItWrites() throws Exception {
    String published = Files.readString(Path.of("drivers", "files"));
    assertFalse(killed(published).broken());
    String acknowledge = "    echo \"ack $i\"\n";
    // Without the sleep, all five kills now and then come after the rename, and lose nothing.
    String early = acknowledge + "    sleep 0.3\n    sync new";
    String hasty = published.replace(acknowledge, "").replace("    sync new", early);
    assertTrue(killed(hasty).broken());
  }

  private CrashRow killed(String commands) throws Exception {
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    new DriverKills(folder.resolve("killed"), "any", 1, StateBudget.ofStates(5))
        .run(List.of(driver(commands)), notes);
    return notes.rows().getFirst();
  }
}
