package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.AwakeClock;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * A crash test driver that is executing its workload, from process start until it is killed. Not
 * thread-safe.
 */
final class RunningDriver implements AutoCloseable {
  private static final long POLL_INTERVAL_NS = 2_000_000;

  private final Protocol protocol;
  private final Path directory;
  private final OperationHistory history;
  private final DriverProcess process;
  private final long startNs;
  private boolean endedByItself;
  private String saidBeforeKill = ""; // the kill makes unshare and shells complain

  /** Starts a run, whose operations are added to the history. */
  RunningDriver(Driver driver, Path directory, OperationHistory history, CallGate gate)
      throws IOException {
    this.protocol = driver.protocol();
    this.directory = directory;
    this.history = history;
    this.process = new DriverCalls(driver, directory).start(gate, history);
    this.startNs = System.nanoTime();
  }

  /**
   * Blocks until the driver has acknowledged enough operations, has worked or been silent for long
   * enough, has ended by itself, or is held.
   *
   * @param pausedNs how long the test has paused the driver, which does not count
   */
  void await(RunLength length, LongSupplier pausedNs, BooleanSupplier held)
      throws InterruptedException {
    long firstNs = startNs;
    AwakeClock silent = new AwakeClock();
    while (process.works()
        && !held.getAsBoolean()
        && !length.isReached(
            history.acknowledged(), System.nanoTime() - pausedNs.getAsLong() - firstNs)) {
      if (history.acknowledged() > 0) {
        process.await(POLL_INTERVAL_NS);
        continue;
      }
      long leftNs = length.silentNs() + pausedNs.getAsLong() - silent.elapsedNs();
      if (leftNs <= 0) {
        return;
      }
      LockSupport.parkNanos(Math.min(leftNs, POLL_INTERVAL_NS)); // a short command must be hit
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      firstNs = System.nanoTime() - pausedNs.getAsLong();
    }
  }

  /**
   * Blocks for a whole run, and calls back once if the driver outlives its first acknowledgement.
   */
  void await(RunLength length, Runnable atFirstAck) throws InterruptedException {
    AtomicBoolean called = new AtomicBoolean();
    await(
        length,
        () -> 0,
        () -> {
          if (history.acknowledged() > 0 && !called.getAndSet(true)) {
            atFirstAck.run();
          }
          return false;
        });
  }

  /**
   * Kills the driver, and blocks until its output was read.
   *
   * @param end called just before the kill
   * @throws UsageException if a line broke the protocol
   */
  void stop(Runnable end) throws InterruptedException {
    endedByItself = process.await(0);
    end.run();
    saidBeforeKill = process.said(directory);
    process.kill();
  }

  /** Throws a {@link UsageException} if the stopped run had failed, or shows nothing. */
  void requireSuccess() {
    if (endedByItself && process.exitCode() != 0) {
      long tookNs = System.nanoTime() - startNs;
      throw protocol.failedRun(
          new DriverCallResult(
              false, process.exitCode(), List.of(), process.said(directory), tookNs));
    }
    if (history.acknowledged() == 0 && history.failed() > 0) {
      String said = endedByItself ? process.said(directory) : saidBeforeKill;
      throw new UsageException(
          "the driver reported every operation as failed" + (said.isEmpty() ? "" : ": " + said));
    }
    protocol.requireTimedAcks(history, endedByItself, process.endsWithABuffer());
  }

  @Override
  public void close() {
    process.close();
  }
}
