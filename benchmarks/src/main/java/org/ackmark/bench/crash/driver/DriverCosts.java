package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.process.Folders;
import org.ackmark.results.Cost;
import org.ackmark.results.Observation;
import org.ackmark.results.ObservationBuilder;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.ThreadKind;

/**
 * Measures what the commits of drivers cost in a real directory, without a crash. The time of a
 * commit is that from the arrival of the line {@code begin ID} to that of {@code ack ID}. So it
 * contains what the driver does between them, and some microseconds for the pipe.
 *
 * @param folder folder for the files, which is created and finally deleted
 * @param timeNs time for each driver, from its first acknowledgement
 */
public record DriverCosts(Path folder, long timeNs) implements Lab<Driver> {
  @Override
  public void run(List<Driver> drivers, CrashNotes notebook)
      throws IOException, InterruptedException {
    for (Driver driver : drivers) {
      try {
        notebook.add(cost(driver));
      } finally {
        Folders.delete(folder);
      }
    }
  }

  private Observation cost(Driver driver) throws IOException, InterruptedException {
    OperationHistory history =
        new OperationHistory(driver.prepare(Files.createDirectories(folder)));
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Instant startedAt = Instant.now();
    driver.run(folder, history, new RunLength(Integer.MAX_VALUE, timeNs, timeNs), () -> {});
    Point point =
        new Point(
            "commit",
            driver.label(),
            driver.promise().guarantee(),
            history.mostOpen(),
            ThreadKind.PLATFORM,
            0,
            Parameters.none());
    long tookNs = history.acknowledgingNs();
    ObservationBuilder cost = Observation.of(point, 0, 0).time(startedAt, tookNs);
    return tookNs == 0
        ? cost.failed("the driver acknowledged a single operation")
        : cost.cost(cost(history.acknowledged() - 1, tookNs)).latency(history.latency()).ok();
  }

  private static Cost cost(long commits, long tookNs) {
    return Cost.counted(commits, commits * 1e9 / tookNs, null);
  }
}
