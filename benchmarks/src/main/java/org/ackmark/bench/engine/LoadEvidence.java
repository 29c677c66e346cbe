package org.ackmark.bench.engine;

import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.limit.Bottleneck;
import org.ackmark.results.judge.limit.DiskUse;
import org.ackmark.results.judge.limit.LogUse;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.io.FileMethod;

/**
 * Machine and disk measurements taken during a load test, used to identify its bottleneck.
 * Immutable.
 *
 * @param slow for each latency percentile with enough samples, the commits that were slower than
 *     that percentile; for the maximum, the slowest commit
 */
public record LoadEvidence(
    MachineUse machine, WatchedDisk.Calls calls, Map<Slo.Statistic, SlowCommits> slow) {

  /**
   * Returns the limit of the window in which this was gathered, and the log wrote so many bytes.
   */
  Limit limit(Observation window, LogSpec log, long writtenBytes, Slo slo) {
    double seconds = machine.elapsedNs() / 1e9;
    boolean seenWhole = log.replication().isEmpty() && log.provider().isEmpty();
    LogUse use =
        new LogUse(
            DiskUse.of(window),
            calls.syncs() / seconds,
            seenWhole ? writtenBytes / seconds : 0,
            calls.medianSyncNs(),
            calls.maxNs(),
            log.fileMethod().equals(Optional.of(FileMethod.MAPPED)),
            seenWhole);
    return new Bottleneck(machine, use).ofLoad(window, slow, slo);
  }
}
