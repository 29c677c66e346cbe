package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.text.Shell;

/**
 * Crash-tests the shell command given with {@code --run}. The command counts as a single operation,
 * which is considered acknowledged when the command exits with code 0. After a crash, the exit code
 * of the {@code --check} command decides whether the test passes.
 */
record CommandProtocol(Driver driver) implements Protocol {
  private static final int NOT_FOUND = 127; // the exit code of a shell

  /** Enters the directory in $1. Standard output stays free for the lines of the history. */
  private static final String ENTER =
      "export ACKMARK_CWD=\"$PWD\" ACKMARK_DIR=\"$1\"; cd \"$1\" || exit\n";

  private static final String PREPARE = ENTER + "exec sh -c \"$2\" >&2";

  /** Background jobs inherit descriptor 9, so that the last read ends with the last of them. */
  private static final String RUN =
      ENTER
          + """
          echo begin run put done 1
          exec 3>&1
          { sh -c "$2" 9>&1 >&2 3>&- && echo ack run >&3; echo $?; } |
            { read -r code; [ "$code" != 0 ] || read -r _; exit "${code:-1}"; }
          """;

  private static final String CHECK = ENTER + "export ACKMARK_DONE=$3; exec sh -c \"$2\" >&2";

  private Commands commands() {
    return driver.commands();
  }

  @Override
  public String options() {
    String prepare = commands().prepare();
    long cutAfterNs = commands().cutAfterNs();
    return "%s--run %s --check %s%s"
        .formatted(
            prepare.isEmpty() ? "" : "--prepare " + Shell.quoted(prepare) + " ",
            Shell.quoted(driver.command()),
            Shell.quoted(commands().check()),
            !commands().cutChosen() ? "" : " --cut-after " + Quantity.ofNs(cutAfterNs));
  }

  private static List<String> call(String script, Path directory, String command, boolean done) {
    return List.of(
        "sh", "-c", script, "sh", directory.toAbsolutePath().toString(), command, done ? "1" : "0");
  }

  @Override
  public Driver.Prepared prepare(Path directory) throws IOException, InterruptedException {
    if (!commands().prepare().isEmpty()) {
      DriverCallResult prepare =
          new DriverCalls(driver, directory)
              .prepare("--prepare", call(PREPARE, directory, commands().prepare(), false));
      if (!prepare.succeeded()) {
        throw refusal("--prepare", commands().prepare(), prepare);
      }
    }
    return new Driver.Prepared(driver, Map.of());
  }

  /** Tries the check on copies, because it may create the very files that are to be crashed. */
  @Override
  public boolean rehearse(Driver.Copies copies) throws IOException, InterruptedException {
    OperationHistory history = new OperationHistory(Map.of());
    copies.lend(directory -> {
      driver.run(
          directory,
          history,
          RunLength.ofCommand(commands().endsWithinNs()),
          CallGate.OPEN,
          () -> {});
      if (history.acknowledged() > 0) { // otherwise the kill was a crash
        requirePassing("--check fails even when --run completes without a crash", directory, true);
      }
    });
    copies.lend(directory ->
        requirePassing(
            "--check must also pass if the crash comes before --run has done anything"
                + " (ACKMARK_DONE=0)",
            directory,
            false));
    return history.acknowledged() > 0;
  }

  private void requirePassing(String rule, Path directory, boolean done) throws IOException {
    DriverCallResult check = check(directory, done);
    if (!check.succeeded()) {
      throw refusal(rule + ": it", commands().check(), check);
    }
  }

  private static UsageException refusal(String subject, String command, DriverCallResult call) {
    String advice =
        ScriptFlaws.of(command.replaceAll("\"|\\$ACKMARK_CWD\"?/", ""))
            .map(flaw -> "; " + flaw)
            .orElse(
                call.exitCode() == NOT_FOUND
                    ? "; commands run in the test directory; your working directory is $ACKMARK_CWD"
                    : "");
    return new UsageException(subject + " " + call.ending() + advice);
  }

  @Override
  public List<String> run(Path directory) {
    return call(RUN, directory, driver.command(), false);
  }

  @Override
  public RunLength lengthBeforePowerCut() {
    return RunLength.ofCommand(commands().cutAfterNs());
  }

  @Override
  public UsageException failedRun(DriverCallResult run) {
    return refusal("--run", driver.command(), run);
  }

  @Override
  public void requireTimedAcks(OperationHistory history, boolean ended, boolean buffered) {
    // The lines are our own, and a command need not end.
  }

  private DriverCallResult check(Path directory, boolean done) throws IOException {
    return new DriverCalls(driver, directory)
        .check(call(CHECK, directory, commands().check(), done), CallGate.OPEN);
  }

  @Override
  public List<String> checkCall(Path directory) {
    return call(CHECK, directory, commands().check(), true);
  }

  @Override
  public StateVerdict judge(Path directory, OperationHistory history, long atNs)
      throws IOException {
    long acknowledged = history.acknowledged(atNs);
    boolean done = acknowledged > 0;
    DriverCallResult check = check(directory, done);
    if (check.succeeded()) {
      return new StateVerdict(
          new RecoveryFinding(acknowledged, ContentFault.NONE, "the check passes", check.tookNs()),
          acknowledged);
    }
    if (done && !check.late() && missesOnlyTheResult(directory)) {
      Acknowledgement end = history.acknowledgements().getFirst();
      String detail =
          "the command finished before the crash, but its changes were lost: the check "
              + check.ending();
      return new StateVerdict(
          new RecoveryFinding(0, ContentFault.NONE, detail, check.tookNs()),
          acknowledged,
          new LostRecords(1, 0, 0, atNs - end.atNs()),
          end);
    }
    String detail =
        "after a crash %s, the check %s"
            .formatted(
                done ? "following the command's completion" : "during the command", check.ending());
    ContentFault fault = check.late() ? ContentFault.LATE : ContentFault.REFUSED;
    return new StateVerdict(new RecoveryFinding(0, fault, detail, check.tookNs()), acknowledged);
  }

  /**
   * Returns whether the files would be valid for an unfinished command. The last call rules out
   * that the failed check has repaired them.
   */
  private boolean missesOnlyTheResult(Path directory) throws IOException {
    return check(directory, false).succeeded() && !check(directory, true).succeeded();
  }
}
