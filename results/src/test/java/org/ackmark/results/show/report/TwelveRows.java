package org.ackmark.results.show.report;

import java.nio.file.Path;
import java.util.Map;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;

/** A run of puts on four logs: alone, on 2 of 3 and on 3 of 5 replicas. The values are made up. */
final class TwelveRows {
  private TwelveRows() {}

  static Path at(Path path) {
    SampleRun run = SampleRun.at(path);
    for (int replicas = 1; replicas <= 5; replicas += 2) {
      add(run, "sync", Guarantee.POWER_LOSS, replicas, 7_500, 130_000);
      add(run, "group", Guarantee.POWER_LOSS, replicas, 150_000, 140_000);
      add(run, "async", Guarantee.PROCESS_CRASH, replicas, 400_000, 4_000);
      add(run, "mmap", Guarantee.PROCESS_CRASH, replicas, 350_000, 3_000);
    }
    return run.written(RunStatus.COMPLETE, null);
  }

  private static void add(
      SampleRun run, String log, Guarantee guarantee, int replicas, long perSecond, long loneNs) {
    int quorum = replicas / 2 + 1;
    String level = guarantee == Guarantee.POWER_LOSS ? "SYNCED" : "WRITTEN";
    Parameters params =
        Parameters.of(
            replicas == 1
                ? Map.of()
                : new Replication("log", replicas, quorum, quorum, level, "processes")
                    .parameters());
    Point busy = new Point("store-put", log, guarantee, 64, ThreadKind.CALLBACKS, 256, params);
    Point lone = new Point("store-put", log, guarantee, 1, ThreadKind.PLATFORM, 256, params);
    long p50Ns = loneNs + 60_000L * (replicas - 1);
    for (int block = 0; block < 3; block++) {
      long rate = perSecond / replicas * (100 + (block - 1L) * replicas) / 100;
      run.add(Samples.ok(busy, block, rate, 64_000_000_000L / rate));
      run.add(Samples.ok(lone, block, 1_000_000_000 / p50Ns, p50Ns));
    }
  }
}
