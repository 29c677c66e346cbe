package org.ackmark.results.judge.limit;

import static org.ackmark.results.judge.limit.Window.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Replication;
import org.junit.jupiter.api.Test;

/** Each test changes a measurement until another resource limits it. */
class ResourceRuleTest {
  private final Window window = new Window();

  private void assertNames(Cause... causes) {
    assertEquals(List.of(causes), window.limit().causes(), window.limit().details());
  }

  private void onThreeReplicas() {
    window.replicas = 3;
    window.w = 2;
  }

  @Test
  void shouldNotTakeTheBytesOfANarrowDiskForSlowSyncs() {
    assertNames(Cause.SYNC_TIME);
    window.smallSyncNs = 0.4 * MS;
    window.diskBytesPerSecond = 14e6;
    assertNames(Cause.BANDWIDTH);
    window.smallSyncNs = 2.6 * MS;
    window.diskBytesPerSecond = 25e6;
    assertEquals("syncs+bytes", window.limit().cell());
  }

  @Test
  void shouldSeeThatEvenOnePagePerSyncFillsAVeryNarrowDisk() {
    window.log = "sync";
    window.rate = 190;
    assertNames(Cause.SYNC_TIME);
    window.diskBytesPerSecond = 0.9e6;
    assertNames(Cause.BANDWIDTH);
  }

  @Test
  void shouldBlameSharingOnlyIfItSlowsTheSyncs() {
    onThreeReplicas();
    assertNames(Cause.SYNC_TIME);
    window.syncNs = 15 * MS;
    window.rate = 3_000;
    assertNames(Cause.SHARED_DISK);
    assertTrue(window.limit().advice().contains("--ssh"));
  }

  @Test
  void shouldNotAdviseMoreCpusWhileManyAreIdle() {
    window.cores = 128;
    window.rate = 800_000;
    window.usedCpus = 1.17;
    window.busyCores = 1.2;
    window.thread = 0.7;
    window.syncShare = 0.03;
    window.syncNs = 2_600;
    window.smallSyncNs = 2_000;
    assertNames(Cause.ONE_CORE);
    assertEquals("Use a faster core, or several logs: --shards 1,4,16.", window.limit().advice());
    onThreeReplicas();
    assertNames(Cause.ONE_CORE);
    assertFalse(window.limit().advice().contains("--shards"), "replicas have no shards");
  }

  @Test
  void shouldOfferShardsOnlyWithCoresAndWritersForThem() {
    window.cores = 2;
    window.usedCpus = 1.2;
    window.thread = 0.95;
    assertTrue(window.limit().advice().endsWith("--shards 1,2."));
    window.writers = 1;
    assertEquals("Use a faster core.", window.limit().advice());
    window.writers = 64;
    window.usedCpus = 1.8;
    assertEquals("Use a faster core.", window.limit().advice());
  }

  @Test
  void shouldNameAllCpusOnlyIfNoSingleThreadIsTheLimit() {
    window.cores = 2;
    window.usedCpus = 1.4;
    window.busyCores = 1.7;
    window.thread = 0.5;
    assertNames(Cause.PROCESSOR);
    window.usedCpus = 1.3;
    window.busyCores = 1.4;
    window.syncShare = 0.1;
    window.syncNs = 0.5 * MS;
    assertNames(Cause.PROCESSOR);
    window.thread = 0.9;
    assertNames(Cause.ONE_CORE);
    window.more.put(Metric.THROTTLED_CORES, 0.4);
    assertNames(Cause.CPU_QUOTA);
  }

  @Test
  void shouldNotBlameCpusThatOthersUseForALogThatWaitsForItsDisk() {
    window.busyCores = window.cores;
    assertNames(Cause.SYNC_TIME);
  }

  @Test
  void shouldNameBothIfDiskAndCoreMatterEqually() {
    window.syncShare = 0.52;
    window.syncNs = 2.7 * MS;
    window.smallSyncNs = 2.6 * MS;
    window.usedCpus = 0.6;
    assertNames(Cause.SYNC_TIME, Cause.ONE_CORE);
    assertEquals("syncs+core", window.limit().cell());
    window.syncShare = 0.7;
    assertNames(Cause.SYNC_TIME);
  }

  @Test
  void shouldBlameABusyBackgroundDiskOnlyIfCommitsStall() {
    window.log = "async";
    window.rate = 200_000;
    window.syncNs = 12 * MS;
    window.smallSyncNs = MS;
    window.usedCpus = 0.9;
    window.thread = 0.3;
    assertNames(Cause.ONE_CORE);
    window.medianOfMean = 0.1;
    assertNames(Cause.BANDWIDTH);
  }

  @Test
  void shouldNotBlameADiskThatIsBusyWhileGroupsCrossTheNetwork() {
    onThreeReplicas();
    window.rate = 2_900;
    window.syncNs = MS;
    window.smallSyncNs = MS;
    assertNames(Cause.SYNC_TIME);
    window.params.put(Replication.DELAY, 10_000_000L);
    assertNames(Cause.NETWORK);
    window.w = 1;
    assertNames(Cause.SYNC_TIME);
  }

  @Test
  void shouldNameAnEmulatedLinkOnlyIfItIsFull() {
    onThreeReplicas();
    window.more.put(Metric.WIRE_BYTES_PER_COMMIT, 2_200.0);
    window.params.put(Replication.BANDWIDTH, 40_000_000L);
    assertNames(Cause.SYNC_TIME);
    window.params.put(Replication.BANDWIDTH, 14_000_000L);
    assertNames(Cause.LINK_BANDWIDTH);
  }

  @Test
  void shouldJudgeALogWhoseSyncsAreNotTimedByTheKernelsCounts() {
    window.syncNs = 0;
    assertNames(Cause.UNKNOWN);
    window.more.put(Metric.DEVICE_BUSY_SHARE, 0.95);
    window.more.put(Metric.DEVICE_SYNCS_PER_COMMIT, 1 / 64.0);
    assertNames(Cause.SYNC_TIME);
  }

  @Test
  void shouldNotBlameACoreForALogThatSleeps() {
    window.syncShare = 0.05;
    window.syncNs = 0.25 * MS;
    window.smallSyncNs = 0.2 * MS;
    assertNames(Cause.UNKNOWN);
  }

  @Test
  void shouldNotLetAPairSplitTheVoteOfARow() {
    Limit disk = new Limit(Cause.SYNC_TIME, "Disk.", "A.");
    Limit core = new Limit(Cause.ONE_CORE, "Core.", "B.");
    Limit paused = new Limit(Cause.PAUSED_MACHINE, "Paused.", "C.");
    assertEquals(
        "syncs+core", row(disk, disk, core, core, disk.and(core), core.and(disk), core.and(disk)));
    assertEquals("disk syncs", row(paused, paused, disk, disk, disk.and(core)));
  }

  private String row(Limit... blocks) {
    return Limit.mostCommon(Stream.of(blocks).map(it -> window.builder().limit(it).ok()).toList())
        .orElseThrow()
        .cell();
  }

  @Test
  void shouldExcuseAMissOnlyIfSeparateMachinesMightMeetTheLimit() {
    onThreeReplicas();
    assertEquals(Optional.empty(), excuse(12 * MS), "the replicas do not slow each other");
    window.syncNs = 15 * MS;
    assertEquals(Optional.of("one disk"), excuse(12 * MS));
    assertEquals(Optional.empty(), excuse(4 * MS), "one sync alone takes longer");
    window.params.put(Replication.DELAY, 5_000_000L);
    assertEquals(Optional.empty(), excuse(12 * MS), "and so do a round trip and a sync");
    window.params.clear();
    window.syncNs = 5.2 * MS;
    window.cores = 2;
    assertEquals(Optional.of("the CPUs"), excuse(12 * MS));
    window.replicas = 1;
    window.w = 1;
    assertEquals(Optional.empty(), excuse(12 * MS));
  }

  @Test
  void shouldNotExcuseARateThatThreeMachinesWouldMissToo() {
    onThreeReplicas();
    window.syncNs = 15 * MS;
    window.more.put(Metric.ACHIEVED_PER_SECOND, 3_000.0);
    for (double offered : List.of(6_000.0, 10_000.0)) {
      window.more.put(Metric.OFFERED_PER_SECOND, offered);
      var load = window.builder().limit(window.limit()).missed("too slow");
      assertEquals(offered < 9_000, Sharing.mayExplainMiss(load, Long.MAX_VALUE).isPresent());
    }
  }

  private Optional<String> excuse(double limitNs) {
    return Sharing.mayExplainMiss(window.stored(), Math.round(limitNs));
  }

  @Test
  void shouldNotInventASyncForALogWhoseSyncsAreNotCounted() {
    window.syncNs = 0;
    window.more.put(Metric.DEVICE_BUSY_SHARE, 0.05);
    assertNames(Cause.UNKNOWN);
    onThreeReplicas();
    assertEquals(Optional.empty(), excuse(12 * MS));
  }

  @Test
  void shouldNameBothSidesOfADiskIfNeitherIsEnoughAlone() {
    window.rate = 230_000;
    window.usedCpus = 0.5;
    window.syncShare = 0.68;
    window.syncNs = 188_000;
    window.smallSyncNs = 115_000;
    for (double probed : List.of(0.7e9, 1.6e9)) {
      window.diskBytesPerSecond = probed;
      assertNames(Cause.SYNC_TIME, Cause.BANDWIDTH);
    }
    window.smallSyncNs = 170_000;
    assertNames(Cause.SYNC_TIME);
  }

  @Test
  void shouldBlameTheBusyDiskOfALoadThatNarrowlyMissedItsRate() {
    window.syncShare = 0.87;
    window.syncNs = 0.11 * MS;
    window.params.put("ratePerSecond", 8_000L);
    window.more.put(Metric.OFFERED_PER_SECOND, 8_000.0);
    window.more.put(Metric.ACHIEVED_PER_SECOND, 7_780.0);
    assertNames(Cause.UNKNOWN); // only the miss shows that its commits stood in a queue
    assertEquals(Cause.SYNC_TIME, ResourceRule.of(window.builder().missed("backlog")).cause());
  }

  @Test
  void shouldNotBlameACoreForTheGroupDelayOfALoadThatKeepsItsRate() {
    onThreeReplicas();
    window.usedCpus = 0.6;
    window.syncShare = 0.15;
    window.syncNs = 0.3 * MS;
    assertNames(Cause.ONE_CORE);
    window.params.put("ratePerSecond", 12_000L);
    window.more.put(Metric.OFFERED_PER_SECOND, 12_000.0);
    window.more.put(Metric.ACHIEVED_PER_SECOND, 12_000.0);
    assertNames(Cause.UNKNOWN);
    window.more.put(Metric.ACHIEVED_PER_SECOND, 11_000.0);
    assertNames(Cause.ONE_CORE);
    window.more.put(Metric.FASTEST_RESPONSE_NS, 0.08 * window.stored().durationNs());
    assertNames(Cause.UNKNOWN); // the missing records are still in transit
  }
}
