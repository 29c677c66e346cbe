package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.machine.MeasuredDirectory;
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
  TimedCommits run() throws IOException, InterruptedException {
    try {
      return measure();
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private TimedCommits measure() throws IOException, InterruptedException {
    OperationHistory history =
        new OperationHistory(driver.prepare(Files.createDirectories(folder)).held());
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Instant startedAt = Instant.now();
    driver.run(folder, history, length, CallGate.OPEN, () -> {});
    return history.timed(startedAt, warmUpShare);
  }
}
