package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.WalOptions;

/**
 * Counts the records that a replicated log loses in simulated power cuts, per failure scenario.
 * Power cuts may be simulated concurrently.
 */
final class ReplicaTally {
  /** Holds about all records of a cut, unless each is padded to a block. */
  private static final int SMALL_BYTES = 64 << 10;

  private final ReplicaLoss.Log log;
  private final Quorum quorum;
  private final WalOptions options;
  private final Map<ReplicaFailure, List<Long>> lost = new LinkedHashMap<>();
  private final AtomicReference<Coverage> coverage = new AtomicReference<>(Coverage.NONE);

  ReplicaTally(String variant, Quorum quorum, WalOptions options) {
    this.log = new ReplicaLoss.Log(variant, quorum.n(), quorum.w(), quorum.level().name());
    this.quorum = quorum;
    this.options = options.withSegmentBytes(SMALL_BYTES).withBufferBytes(SMALL_BYTES);
  }

  ReplicaLoss.Log log() {
    return log;
  }

  /** Adds a failure to try. Call it before the first cut. */
  void add(Set<Integer> failing, Fate fate) {
    lost.put(
        new ReplicaFailure(quorum, failing, fate), Collections.synchronizedList(new ArrayList<>()));
  }

  void cut(long seed, ThreadKind threads, boolean lagging, boolean lying)
      throws IOException, InterruptedException {
    try {
      CoverageCounter covered = new CoverageCounter();
      ReplicaCut cut = new ReplicaLoad(quorum, options, seed, lagging, covered).cut(threads, lying);
      coverage.accumulateAndGet(covered.coverage(), Coverage::plus);
      for (var each : lost.entrySet()) {
        each.getValue().add(cut.lostRecords(each.getKey()));
      }
    } catch (IOException e) {
      throw new IOException(
          "power loss simulation failed for %s n=%s w=%s level=%s seed=%s: %s"
              .formatted(log.variant(), quorum.n(), quorum.w(), log.level(), seed, e.getMessage()),
          e);
    }
  }

  List<ReplicaLoss> rows() {
    return lost.entrySet().stream().map(each -> row(each.getKey(), each.getValue())).toList();
  }

  private ReplicaLoss row(ReplicaFailure failure, List<Long> records) {
    return new ReplicaLoss(
        log,
        List.copyOf(failure.failing()),
        failure.fate(),
        records.size(),
        (int) records.stream().filter(count -> count > 0).count(),
        Spread.of(records.stream().mapToLong(Long::longValue).toArray()),
        failure.leaderStarts(),
        failure.promised(),
        coverage.get());
  }
}
