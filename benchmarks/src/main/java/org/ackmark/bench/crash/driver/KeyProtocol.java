package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.text.Shell;

/**
 * The driver protocol of {@code crash --exec}. The driver prints each key-value operation and its
 * acknowledgement, and lists the recovered keys after a crash.
 */
record KeyProtocol(Driver driver) implements Protocol {
  private static final long MAX_OPERATION_NS = 10_000_000; // on average; a slower run ends early
  private static final int WINDOWS = 3; // a run lasts longer than the time that may be lost
  private static final int MIN_ACKS_TO_JUDGE = 10;

  @Override
  public String options() {
    return "--exec " + Shell.quoted(driver.command());
  }

  private List<String> call(String name, Path directory) {
    return List.of("sh", "-c", driver.command() + " \"$@\"", "driver", name, directory.toString());
  }

  @Override
  public Driver.Prepared prepare(Path directory) throws IOException, InterruptedException {
    DriverCalls calls = new DriverCalls(driver, directory);
    DriverCallResult prepare =
        calls.prepare("the driver's prepare step", call("prepare", directory));
    if (!prepare.succeeded()) {
      throw new UsageException(
          ScriptFlaws.of(driver.command())
              .orElseGet(() -> "the driver's prepare step " + prepare.ending()));
    }
    DriverCallResult check = calls.check(checkCall(directory), CallGate.OPEN);
    CheckedContent content = CheckedContent.of(check, false);
    if (content.failure().isPresent()) {
      throw new UsageException(
          ScriptFlaws.of(driver.command())
              .orElseGet(() ->
                  "the driver's check step fails even without a crash: "
                      + content.failure().get()));
    }
    content.requireProtocol();
    return new Driver.Prepared(driver.withExitCodeCounts(check.succeeded()), content.values());
  }

  @Override
  public boolean rehearse(Driver.Copies copies) {
    // The check was tried on the prepared files themselves, and a run never ends without a crash.
    return false;
  }

  @Override
  public List<String> run(Path directory) {
    return call("run", directory);
  }

  @Override
  public List<String> checkCall(Path directory) {
    return call("check", directory);
  }

  @Override
  public RunLength lengthBeforePowerCut() {
    int operations = driver.operations();
    // The short runs that look for one flaw need their operations, also from a slow driver.
    long maxNs = Math.max(operations, Driver.OPERATIONS) * MAX_OPERATION_NS;
    return new RunLength(operations, WINDOWS * driver.promise().windowNs(), maxNs);
  }

  @Override
  public UsageException failedRun(DriverCallResult run) {
    return new UsageException("the driver's run step " + run.ending());
  }

  @Override
  public void requireTimedAcks(OperationHistory history, boolean ended, boolean buffered) {
    if (history.acknowledged() == 0 && ended) {
      throw new UsageException(
          "the driver's run step exited without acknowledging an operation; it must stay in the"
              + " foreground and keep writing until it is killed");
    }
    if (history.acknowledged() == 0) {
      throw new UsageException(
          "no acknowledgement was received from the driver; make sure that it flushes each output"
              + " line: "
              + TimedLines.HOW_TO_FLUSH);
    }
    // Otherwise lines that arrive at once were only read late.
    if ((ended || buffered)
        && history.acknowledged() >= MIN_ACKS_TO_JUDGE
        && history.arrivedAtOnce()) {
      throw new UsageException(
          "all %s acknowledgements arrived at once; the driver must flush each output line (%s),"
                  .formatted(history.acknowledged(), TimedLines.HOW_TO_FLUSH)
              + " and keep writing until it is killed");
    }
  }

  @Override
  public StateVerdict judge(Path directory, OperationHistory history, long atNs)
      throws IOException {
    return history.judge(check(directory), atNs, driver.promise());
  }

  /** Recovers the files in a directory, and returns their content or the failure. */
  CheckedContent check(Path directory) throws IOException {
    DriverCallResult check =
        new DriverCalls(driver, directory).check(checkCall(directory), CallGate.OPEN);
    return CheckedContent.of(check, driver.exitCodeCounts());
  }
}
