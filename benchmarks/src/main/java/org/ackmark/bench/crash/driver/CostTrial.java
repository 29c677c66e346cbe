package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.pause.CallGate;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.Cost;
import org.ackmark.results.Observation;
import org.ackmark.results.ObservationBuilder;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.ThreadKind;

/**
 * Measures the commit throughput and latency of a crash test driver in a real directory, without a
 * crash. Latency is the time between reading the driver's {@code begin ID} and {@code ack ID}
 * lines. This time includes the driver's own overhead and a few microseconds for the pipe.
 *
 * @param folder the directory for the driver's files, which this class creates and afterwards
 *     deletes
 * @param timeNs the duration of the measurement, which starts at the first acknowledgement
 */
record CostTrial(Driver driver, Path folder, long timeNs) {
  Observation run() throws IOException, InterruptedException {
    try {
      return measure();
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private Observation measure() throws IOException, InterruptedException {
    OperationHistory history =
        new OperationHistory(driver.prepare(Files.createDirectories(folder)).held());
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Instant startedAt = Instant.now();
    driver.run(
        folder, history, new RunLength(Integer.MAX_VALUE, timeNs, timeNs), CallGate.OPEN, () -> {});
    Point point =
        new Point(
            "commit",
            driver.label(),
            driver.promise().guarantee(),
            history.maxInFlight(),
            ThreadKind.PLATFORM,
            0,
            Parameters.none());
    long tookNs = history.acknowledgingNs();
    ObservationBuilder cost = Observation.of(point, 0, 0).time(startedAt, tookNs);
    return tookNs == 0
        ? cost.failed("the driver acknowledged only one operation, too few to measure throughput")
        : cost.cost(cost(history.acknowledged() - 1, tookNs)).latency(history.latency()).ok();
  }

  private static Cost cost(long commits, long tookNs) {
    return Cost.counted(commits, commits * 1e9 / tookNs, null);
  }
}
