package org.ackmark.results.show.report;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Costs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;

/** A run whose table has every column, with long values; the values are made up. */
final class WidestRun {
  private WidestRun() {}

  static Path at(Path path) {
    RunDirectory run = RunDirectory.createAt(path, Redactor.none());
    run.write(Samples.run());
    for (int block = 0; block < 2; block++) {
      run.observationLog().append(row("group", Guarantee.POWER_LOSS, block, 570 << 10));
      run.observationLog().append(row("mmap", Guarantee.PROCESS_CRASH, block, 1_100));
      run.observationLog().append(row("direct-unsynced", Guarantee.PROCESS_CRASH, block, 1_100));
    }
    CrashResult.write(run, List.of(CrashSamples.simulated()));
    return path;
  }

  private static Observation row(
      String variant, Guarantee guarantee, int block, double deviceBytes) {
    Cost cost = new Cost(9L, 5_057_773.0, 1.0, 0.0004, 1_064.0, 1.0, 0.026, 1.0, null, null);
    return Samples.observation(Samples.point(variant, guarantee, 256), block)
        .cost(Costs.withUsage(cost, deviceBytes, 12_400.0))
        .latency(Samples.latency(12_400_000))
        .limit(new Limit(Limit.Cause.OPERATION_CAP, "It did 1,000 writes/s.", null))
        .ok();
  }
}
