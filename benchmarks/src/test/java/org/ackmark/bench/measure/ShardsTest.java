package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Trials on several shards in this JVM. */
class ShardsTest {
  @TempDir private Path folder;

  private Trial open(Variant variant, ClosedLoop loop, Disks disks) throws Exception {
    LogSpec log =
        LogSpec.of(WalOptions.of(variant).withSegmentBytes(64 << 10).withBufferBytes(64 << 10));
    Scenario mixed =
        new Scenario(
            SizeMix.parse("100B:1,200B:1", SizeMix.OF_RECORDS), null, null, BackgroundPlace.ALONE);
    return Trial.open(
        TestTargets.puts(MeasuredLog.of(log, folder, 150, null, null, null), loop.writers())
            .withRules(
                TrialRules.of(WarmUp.NONE, true)
                    .withScenario(mixed.onShards(3))
                    .withStuckAfterNs(TimeUnit.DAYS.toNanos(1))),
        each -> OpenedLog.of(each, disks, !loop.work().equals("commit")),
        loop);
  }

  @ParameterizedTest
  @CsvSource({
    "PLATFORM, commit",
    "VIRTUAL, store-put",
    "CALLBACKS, commit",
    "CALLBACKS, store-put",
    "EVENT_LOOP, commit"
  })
  void shouldLoadEveryShardAndCountEachCommitOnce(ThreadKind threads, String work)
      throws Exception {
    try (Trial trial = open(Variant.GROUP, new ClosedLoop(threads, 7, work), PosixDisk::new)) {
      List<WalCounters> before = trial.shards().stream().map(Target::counters).toList();
      Sample sample = trial.measure(trial.load(), 50_000_000, false);
      LongSummaryStatistics appends =
          trial.shards().stream()
              .mapToLong(it -> it.counters().since(before.get(it.shard().index())).appends())
              .summaryStatistics();

      assertEquals(3, appends.getCount());
      assertTrue(appends.getMin() > 0);
      assertEquals(appends.getSum(), sample.work().commits());
      assertEquals(
          appends.getSum(),
          sample.breakdown().sizes().stream().mapToLong(it -> it.commits()).sum());
      assertTrue(
          3 * sample.readings().count(Metric.SYNCS) >= appends.getSum(),
          "no shard has more than three writers");
      assertEquals(1000, trial.shards().stream().mapToInt(it -> it.keys().count()).sum());
    }
  }

  @Test
  void shouldPayForTheUnsyncedRecordsOfEveryShard() throws Exception {
    try (Trial trial =
        open(Variant.BUFFERED, new ClosedLoop(ThreadKind.CALLBACKS, 3, "commit"), PosixDisk::new)) {
      trial.measure(trial.load(), 20_000_000, false);
      trial.shards().forEach(it -> assertEquals(it.log().appendedLsn(), it.log().durableLsn()));
    }
  }

  @Test
  void shouldNotLeaveShardsOpenIfALaterOneFails() throws Exception {
    ClosedLoop loop = new ClosedLoop(ThreadKind.PLATFORM, 7, "commit");
    Disks failing =
        path -> {
          if (path.getParent().endsWith("shard-2")) {
            throw new IOException("No space left on device");
          }
          return new PosixDisk(path);
        };
    assertThrows(IOException.class, () -> open(Variant.GROUP, loop, failing));
    try (Trial trial =
        open(Variant.GROUP, loop, PosixDisk::new)) { // an open log would hold its lock
      assertEquals(7, trial.group().writers().size());
    }
  }

  @ParameterizedTest
  @CsvSource({"100, 1, 100, 1", "190, 1, 10, 0.1", "200, 2, 100, 1", "100, 2, 100, 1", "3, 1, 0,"})
  void shouldNotMistakeFewerWritersOrFewCommitsForStarvation(
      long first, long itsWriters, long second, Double share) {
    ShardBalance balance = new ShardBalance(2);
    balance.add(0, first, itsWriters);
    balance.add(1, second, 1);
    assertEquals(share, balance.slowestShare());
  }

  @ParameterizedTest
  @EnumSource(Variant.class)
  void shouldFit64ShardsIntoASmallMachineAndRefuseWhatDoesNot(Variant variant) {
    LogSpec log = LogSpec.of(WalOptions.of(variant));
    ResourceNeeds needs =
        ResourceNeeds.ofOpenLoop(new Sharding(64, 1024, Set.of()).of(log), Scenario.PLAIN, true);
    Heap heap = new Heap(512L << 20);
    needs.require(heap, 1, 1500L << 20, heap.bytes(), 1024);

    assertThrows(
        UsageException.class, () -> needs.require(heap, 1, 600L << 20, heap.bytes(), 1024));
    assertThrows(
        UsageException.class, () -> needs.require(heap, 1, 1500L << 20, heap.bytes(), 100));
    ResourceNeeds large = ResourceNeeds.ofOpenLoop(log.onShards(64), Scenario.PLAIN, true);
    assertThrows(
        UsageException.class, () -> large.require(heap, 1, 1500L << 20, heap.bytes(), 1024));
  }

  @ParameterizedTest
  @CsvSource({"processes, 900, false", "processes, 4000, true", "loopback, 900, true"})
  void shouldCountTheMemoryOfFollowers(String placement, long freeMib, boolean fits) {
    LogSpec log =
        LogSpec.of(WalOptions.of(Variant.GROUP))
            .on(Replication.labelled("log-5-3-3-synced-" + placement));
    ResourceNeeds needs = ResourceNeeds.ofClosedLoop(log, Scenario.PLAIN, false);
    Executable check = () -> needs.require(new Heap(128L << 20), 1, freeMib << 20, 1L << 30, 1024);
    if (fits) {
      assertDoesNotThrow(check);
    } else {
      assertTrue(assertThrows(UsageException.class, check).getMessage().contains("5 JVMs"));
    }
  }
}
