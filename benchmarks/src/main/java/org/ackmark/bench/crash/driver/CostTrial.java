package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncCounter;
import org.ackmark.bench.machine.pause.CallGate;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Times the commits of a crash test driver in a real directory, without a crash. Latency is the
 * time between reading the driver's {@code begin ID} and {@code ack ID} lines. This time includes
 * the driver's own overhead and a few microseconds for the pipe.
 *
 * @param folder the directory for the driver's files, which this class creates and afterwards
 *     deletes
 * @param warmUpShare the first part of the run, from 0 to below 1, that is not measured
 */
record CostTrial(Driver driver, Path folder, RunLength length, double warmUpShare) {
  /**
   * What one trial has measured.
   *
   * @param syncsPerCommit the disk's syncs in the whole run for each acknowledgement, as an upper
   *     bound; empty if the disk does not count them
   */
  record Result(TimedCommits commits, Optional<Double> syncsPerCommit) {}

  Result run() throws IOException, InterruptedException {
    try {
      return measure();
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private Result measure() throws IOException, InterruptedException {
    OperationHistory history =
        new OperationHistory(driver.prepare(Files.createDirectories(folder)).held());
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Optional<SyncCounter> syncs = SyncCounter.of(folder, KernelFiles.live());
    long before = syncs.map(SyncCounter::read).orElse(0L);
    Instant startedAt = Instant.now();
    driver.run(folder, history, length, CallGate.OPEN, () -> {});
    return new Result(
        history.timed(startedAt, warmUpShare),
        syncs.map(counter -> (double) (counter.read() - before) / history.acknowledged()));
  }
}
