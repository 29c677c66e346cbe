package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.ExitHook;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * Invokes a crash test driver on one directory, as the configured user and in separate Linux
 * namespaces. Immutable.
 */
record DriverCalls(Driver driver, Path directory) {
  private static final long PREPARE_NS = 600_000_000_000L;

  /** Runs a command as the user that is its first argument. */
  private static final String AS_USER =
      "exec setpriv --reuid=\"$0\" --regid=\"$(id -g \"$0\")\" --init-groups -- \"$@\"";

  /** Gives the directory to the driver's user. */
  void own() throws IOException {
    String user = driver.user();
    if (!user.isEmpty()) {
      try {
        Files.setOwner(
            directory,
            directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
      } catch (UserPrincipalNotFoundException e) {
        throw new UsageException("user " + user + " does not exist", e);
      }
    }
  }

  /** Starts a run. The history receives the lines of its standard output, and their times. */
  DriverProcess start(CallGate gate, OperationHistory history) throws IOException {
    List<String> call = asUser(driver.protocol().run(directory));
    return DriverProcess.start(call, driver.isolation(), gate, /* timed= */ true, history::add);
  }

  private List<String> asUser(List<String> call) {
    List<String> words = new ArrayList<>();
    if (!driver.user().isEmpty()) {
      words.addAll(List.of("sh", "-c", AS_USER, driver.user()));
    }
    words.addAll(call);
    return words;
  }

  /**
   * Makes the call that creates the files, and blocks until it has ended.
   *
   * @param name the call as the user knows it
   * @throws UsageException if it does not end
   */
  DriverCallResult prepare(String name, List<String> call)
      throws IOException, InterruptedException {
    DriverCallResult ended = finish(call, CallGate.OPEN, PREPARE_NS, /* fixed= */ false);
    if (ended.late()) {
      throw new UsageException(name + " made no progress for 10 minutes");
    }
    return ended;
  }

  /** Makes the call that recovers the files, and blocks until it has ended or its time is over. */
  DriverCallResult check(List<String> call, CallGate gate) throws IOException {
    try {
      DriverCallResult ended =
          driver.recoveryNs() == Driver.UNLESS_HUNG
              ? finish(call, gate, HangTimer.LIMIT_NS, /* fixed= */ false)
              : finish(call, gate, driver.recoveryNs(), /* fixed= */ true);
      if (ExitHook.isJvmEnding()) { // which kills the driver, too
        throw new InterruptedIOException(
            "Ackmark was shut down during the driver's recovery check");
      }
      return ended;
    } catch (TooSlowException e) {
      throw new TooSlowException(e.gap().reason(), "set a limit with --recover-within");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted during the driver's recovery check");
    }
  }

  private DriverCallResult finish(List<String> call, CallGate gate, long limitNs, boolean fixed)
      throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>();
    long startNs = System.nanoTime();
    try (DriverProcess process =
        DriverProcess.start(
            asUser(call),
            driver.isolation(),
            gate,
            /* timed= */ false,
            (line, _) -> lines.add(line))) {
      boolean ended = fixed ? process.await(limitNs) : process.awaitUnlessHung(limitNs, directory);
      long tookNs = ended ? System.nanoTime() - startNs : limitNs;
      String saidInTime = process.said(directory); // the kill makes unshare and shells complain
      process.kill();
      String said = ended ? process.said(directory) : saidInTime;
      return new DriverCallResult(!ended, process.exitCode(), lines, said, tookNs);
    }
  }
}
