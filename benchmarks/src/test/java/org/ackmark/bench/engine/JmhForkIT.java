package org.ackmark.bench.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class JmhForkIT {
  /** All tests share one host, as the observations of a run do. */
  private static final ArmHost HOST =
      new ArmHost(Worker.of(HostMain.class), List.of(), Heap.usual());

  private static final Limits LIMITS =
      new Limits(300_000_000L, 64L << 20, WarmUp.fixed(100_000_000L));
  private static final Limits LONG =
      new Limits(2_000_000_000L, 64L << 20, WarmUp.fixed(100_000_000L));
  private static final Limits TINY = new Limits(300_000_000L, 64L << 10, WarmUp.fixed(50_000_000L));

  @AfterAll
  static void endHost() throws Exception {
    HOST.worker().close();
  }

  @Test
  void syncThatDoesNotSyncOncePerCommit() throws Exception {
    TrialResult result = run(point(Variant.SYNC, Benchmark.COMMIT, ThreadKind.PLATFORM, 1), LIMITS);
    long commits = result.readings().count(Metric.COMMITS);
    long syncs = result.readings().count(Metric.SYNCS);
    assertTrue(commits > 0, result::toString);
    assertTrue(syncs >= commits, result::toString);
    // a mark that recycles segments takes a sync of its own
    assertTrue(syncs <= commits + 2 + commits / 500, result::toString);
  }

  @Test
  void closingOfTheLogThatIsChargedToItsCommits() throws Exception {
    TrialResult result =
        run(point(Variant.BUFFERED, Benchmark.COMMIT, ThreadKind.PLATFORM, 1), TINY);
    assertEquals(0, result.readings().count(Metric.SYNCS), result::toString);
    // It never syncs, yet its records reach the device. Other processes can only add to that.
    Double deviceBytes = result.readings().get(Metric.DEVICE_BYTES_PER_COMMIT);
    try (DiskFolder folder = new DiskFolder()) {
      if (UsageCounter.of(MeasuredDirectory.of(folder.path())).deviceBytes().isPresent()) {
        assertTrue(deviceBytes != null && deviceBytes >= 1024, result::toString);
      }
    }
  }

  @Test
  void growingLogThatIsChargedForDeletingItsSegments() throws Exception {
    WalOptions options =
        WalOptions.of(Variant.GROUP)
            .withSegmentBytes(16 << 10)
            .withPreallocation(Preallocation.ZERO_FILLED, 0);

    Point point = point(LogSpec.of("growing", options), Benchmark.COMMIT, ThreadKind.CALLBACKS, 8);
    try (DiskFolder folder = new DiskFolder()) {
      run(folder, folder.path().resolve("jmh.json"), point, LIMITS);
      try (Wal wal = Wal.open(folder.path().resolve("data/log"), options)) {
        assertEquals(1, wal.firstLsn());
      }
    }
  }

  @Test
  void groupThatDoesNotShareItsSyncs() throws Exception {
    TrialResult result = run(point(Variant.GROUP, Benchmark.COMMIT, ThreadKind.CALLBACKS, 8), LONG);
    assertTrue(result.readings().get(Metric.SYNCS_PER_COMMIT) < 0.9, result::toString);
    assertTrue(result.readings().count(Metric.COMMITS) >= 8, result::toString);
  }

  @Test
  void eventLoopThatLosesWritersOrSharesNoSyncs() throws Exception {
    TrialResult result =
        run(point(Variant.GROUP, Benchmark.COMMIT, ThreadKind.EVENT_LOOP, 8), LIMITS);
    double syncsPerCommit = result.readings().get(Metric.SYNCS_PER_COMMIT);
    assertTrue(syncsPerCommit >= 1 / 8.0 && syncsPerCommit < 0.9, result::toString);
  }

  @Test
  void iterationThatRunsOnBeyondItsBytesOrScoreThatCountsTheRest() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path json = folder.path().resolve("jmh.json");
      TrialResult result =
          run(
              folder,
              json,
              point(Variant.BUFFERED, Benchmark.COMMIT, ThreadKind.PLATFORM, 2),
              TINY);
      assertEquals(1, result.readings().count(Metric.ENDED_AT_BYTES), result::toString);
      ScoreCorrection.apply(json, result, false);
      JsonNode one = new JsonMapper().readTree(json.toFile()).get(0);
      double rate =
          result.readings().count(Metric.COMMITS) * 1e9 / result.readings().count(Metric.ACTIVE_NS);
      assertEquals(rate, one.at("/primaryMetric/score").doubleValue(), rate / 1e6);
      assertTrue(one.at("/secondaryMetrics/scoreCorrection/score").doubleValue() > 0);
    }
  }

  @Test
  void virtualThreadsOnTheStoreThatPutNothing() throws Exception {
    TrialResult result =
        run(point(Variant.MEMORY, Benchmark.STORE_PUT, ThreadKind.VIRTUAL, 4), LIMITS);
    assertTrue(result.readings().count(Metric.COMMITS) > 0, result::toString);
  }

  @Test
  void windowWithoutASnapshotThatCountsAsOneWithSnapshots() throws Exception {
    Point point = point(Variant.GROUP, Benchmark.STORE_PUT, ThreadKind.PLATFORM, 1);
    TrialResult result = run(point.with(Parameter.SNAPSHOTS, 1), LIMITS);
    assertTrue(String.valueOf(result.remark()).startsWith("no snapshot"), result::toString);
  }

  @Test
  void scansThatReadNothing() throws Exception {
    TrialResult result =
        run(point(Variant.MEMORY, Benchmark.STORE_SCAN, ThreadKind.PLATFORM, 1), LIMITS);
    assertTrue(result.readings().count(Metric.OPERATIONS) > 0, result::toString);
  }

  @Test
  void reopenedStoreThatTakesLessMemoryThanItsValuesOrFarMore() throws Exception {
    Point point = point(Variant.GROUP, Benchmark.STORE_REOPEN, ThreadKind.PLATFORM, 1);
    TrialResult result = run(point.with(Parameter.KEYS, 30_000), LIMITS);
    double buffersBytes = 9 << 20;
    double ratio = (result.readings().count(Metric.MEMORY_BYTES) - buffersBytes) / (30_000 * 1024);
    assertTrue(ratio > 0.95 && ratio < 1.6, result::toString);
  }

  /** The syncs of all replicas are counted. */
  @Test
  void replicasThatDoNotSync() throws Exception {
    Point one = replicated("log-1-1-1-synced", Benchmark.COMMIT, ThreadKind.CALLBACKS);
    Point three = replicated("log-3-1-3-synced", Benchmark.COMMIT, ThreadKind.CALLBACKS);
    double bytesOfOne = run(one, LONG).readings().get(Metric.BYTES_PER_COMMIT);
    TrialResult ofThree = run(three, LONG);
    assertEquals(3, ofThree.readings().get(Metric.BYTES_PER_COMMIT) / bytesOfOne, 0.3);
    assertTrue(ofThree.readings().count(Metric.SYNCS) > 0, ofThree::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log-3-2-2-synced", "abd-3-2-2-synced", "lww-3-1-1-written"})
  void replicatedStoreThatPutsNothing(String replication) throws Exception {
    Point point = replicated(replication, Benchmark.STORE_PUT, ThreadKind.VIRTUAL);
    TrialResult result = run(point, LIMITS);
    assertTrue(result.readings().count(Metric.COMMITS) > 0, result::toString);
  }

  /** A majority of three has synced what is acknowledged, and all of them sync in the end. */
  @Test
  void ratisThatAcknowledgesWhatItHasNotSynced() throws Exception {
    Point point = ofRatis("ratis-3-2-2-synced-forced", Benchmark.STORE_PUT, 1);
    TrialResult result = run(point, LIMITS);
    assertTrue(result.readings().count(Metric.COMMITS) > 0, result::toString);
    assertTrue(result.readings().get(Metric.SYNCS_PER_COMMIT) >= 2, result::toString);
  }

  /** The negative control of the count of syncs. */
  @Test
  void ratisInMemoryThatCountsSyncs() throws Exception {
    TrialResult result = run(ofRatis("ratis-3-2-2-received", Benchmark.STORE_MIX, 4), LONG);
    assertTrue(result.readings().count(Metric.COMMITS) > 0, result::toString);
    assertTrue(result.readings().count(Metric.OPERATIONS) > 0, result::toString);
    assertEquals(0, result.readings().count(Metric.SYNCS), result::toString);
  }

  private static Point ofRatis(String replication, Benchmark benchmark, int writers) {
    return point(
        LogSpec.ofEngine(Replication.labelled(replication).orElseThrow()),
        benchmark,
        ThreadKind.VIRTUAL,
        writers);
  }

  @Test
  void replicatedStoreThatGetsNothing() throws Exception {
    Point point = replicated("abd-3-2-2-synced", Benchmark.STORE_GET, ThreadKind.PLATFORM);
    TrialResult result = run(point, LIMITS);
    assertTrue(result.readings().count(Metric.OPERATIONS) > 0, result::toString);
  }

  /** All three replicas are reachable, and none is slow. */
  @ParameterizedTest
  @CsvSource({"abd-3-2-2-synced, 3", "abd-3-2-2-synced-hedged-10s, 2"})
  void hedgingThatChangesNothingOnTheNetwork(String replication, double asked) throws Exception {
    TrialResult result =
        run(replicated(replication, Benchmark.STORE_GET, ThreadKind.VIRTUAL), LONG);
    assertTrue(result.readings().count(Metric.OPERATIONS) > 0, result::toString);
    assertEquals(asked, result.readings().get(Metric.REQUESTS_PER_OPERATION), 0.45);
  }

  private static Point replicated(String replication, Benchmark benchmark, ThreadKind kind) {
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20);
    return point(LogSpec.of(options).on(Replication.labelled(replication)), benchmark, kind, 4);
  }

  @Test
  void recoveryThatFindsNoRecord() throws Exception {
    TrialResult result =
        run(point(Variant.GROUP, Benchmark.RECOVERY, ThreadKind.PLATFORM, 1), LIMITS);
    assertTrue(result.readings().get(Metric.SCORE) > 0, result::toString);
  }

  private static Point point(Variant variant, Benchmark benchmark, ThreadKind kind, int writers) {
    WalOptions options = WalOptions.of(variant).withSegmentBytes(1 << 20);
    return point(LogSpec.of(options), benchmark, kind, writers);
  }

  private static Point point(LogSpec log, Benchmark benchmark, ThreadKind kind, int writers) {
    return Point.of(log, benchmark, kind)
        .with(Parameter.WRITERS, writers)
        .with(Parameter.KEYS, 100)
        .with(Parameter.LOG_BYTES, 1 << 20);
  }

  private static TrialResult run(Point point, Limits limits) throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      return run(folder, folder.path().resolve("jmh.json"), point, limits);
    }
  }

  private static TrialResult run(DiskFolder folder, Path json, Point point, Limits limits)
      throws Exception {
    Path data = Files.createDirectory(folder.path().resolve("data"));
    Assignment assignment =
        new Assignment(
            point.log().name(),
            MeasuredLog.of(point.log(), data, 1024, null, null, null),
            point.writers(),
            0,
            Math.toIntExact(point.value(Parameter.KEYS)),
            Math.toIntExact(point.value(Parameter.GET_PERCENT)),
            point.value(Parameter.LOG_BYTES),
            limits.warmUpBytes(),
            limits.bytes(),
            null,
            TrialRules.of(
                limits.warmUp(),
                point.log().recycles()
                    && point.benchmark() == Benchmark.COMMIT
                    && point.log().syncs()));
    TrialResult result =
        new JmhFork(HOST, json, limits.bytes()).run(point, assignment, limits.timeNs(), 1);
    assertNull(result.failure(), () -> result.failure());
    return result;
  }
}
