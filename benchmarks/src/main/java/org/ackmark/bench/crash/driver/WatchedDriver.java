package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.process.AwakeClock;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * A crash test driver that runs its workload during disk fault injection, and is therefore allowed
 * to exit with an error. Not thread-safe.
 */
public final class WatchedDriver implements RunningProgram, AutoCloseable {
  private final Path directory;
  private final DriverProcess process;
  private final OperationHistory history;
  private final RunLength length;
  private final AwakeClock clock = new AwakeClock();
  private long firstNs; // the last time at which nothing was acknowledged
  private String saidAtKill; // null unless it was killed; its wrappers then complain

  /** Starts a run, whose operations are added to the history. */
  public WatchedDriver(
      RehearsedDriver rehearsed, Path directory, OperationHistory history, CallGate gate)
      throws IOException {
    this.directory = directory;
    this.history = history;
    this.length = rehearsed.length();
    this.process = new DriverCalls(rehearsed.driver(), directory).start(gate, history);
  }

  @Override
  public long acknowledged() {
    return history.acknowledged();
  }

  @Override
  public long failed() {
    return history.failed() + (saidAtKill == null && process.hasFailed() ? 1L : 0L);
  }

  @Override
  public boolean works() {
    return process.works();
  }

  @Override
  public boolean hasWorkedEnough() {
    long nowNs = clock.elapsedNs();
    firstNs = history.acknowledged() == 0 ? nowNs : firstNs;
    return firstNs > length.silentNs() || length.isReached(history.acknowledged(), nowNs - firstNs);
  }

  @Override
  public Optional<String> lastWords() {
    return Optional.of(saidAtKill == null ? process.said(directory) : saidAtKill)
        .filter(words -> !words.isEmpty());
  }

  /**
   * Kills its processes, and blocks until their output was read.
   *
   * @throws org.ackmark.bench.input.UsageException if the driver broke the protocol
   */
  public void kill() throws InterruptedException {
    saidAtKill = process.works() ? process.saidSoFar(directory) : null;
    process.kill();
  }

  @Override
  public void close() {
    process.close();
  }
}
