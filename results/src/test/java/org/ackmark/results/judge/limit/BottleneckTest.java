package org.ackmark.results.judge.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;
import org.junit.jupiter.api.Test;

/** Each test changes one thing about an undisturbed log that makes 4,000 syncs a second. */
class BottleneckTest {
  private static final long MS = 1_000_000;
  private static final long MIB = 1 << 20;
  private static final Pauses OFTEN = new Pauses(10, 150 * MS, 15 * MS);

  private Map<Wait, Pauses> pauses = Map.of(Wait.PAUSED_MACHINE, Pauses.NONE);
  private long throttledNs;
  private double usedCpus = 0.5;
  private double deviceBytes = 25 * MIB;
  private double flushes = 4000;
  private boolean steady;
  private Long maxWrites;
  private Long maxBytes;
  private boolean copiesOnWrite;
  private double syncs = 4000;
  private double logBytes = 5 * MIB;
  private double busyShare = 0.95;
  private long medianSyncNs = 200_000;
  private double smallSyncNs = 200_000;

  private boolean mapped;
  private boolean seenWhole = true;

  private Bottleneck limits() {
    DeviceUse device =
        new DeviceUse(2 * syncs, deviceBytes, flushes, steady, maxWrites, maxBytes, copiesOnWrite);
    return new Bottleneck(
        new MachineUse(1000 * MS, pauses, throttledNs, 0.0, usedCpus, 2, null, device),
        new LogUse(disk(), syncs, logBytes, medianSyncNs, 20 * MS, mapped, seenWhole));
  }

  private TailRule tail() {
    return new TailRule(limits().machine(), limits().log());
  }

  private DiskUse disk() {
    return new DiskUse(busyShare, busyShare * 1e9 / syncs, logBytes / syncs, smallSyncNs, 0, 1);
  }

  private Limit rateLimit() {
    return limits().ofDisk();
  }

  private Cause ofRate() {
    return rateLimit().cause();
  }

  private Cause ofWait(Wait wait) {
    return tail().ofSlowCommits(new SlowCommits(10 * MS, Map.of(wait, 100L))).cause();
  }

  private void syncsPerSecond(double perSecond) {
    syncs = perSecond;
    flushes = perSecond;
    deviceBytes = logBytes + 4096 * perSecond;
  }

  @Test
  void shouldNameTheSyncTimeOfAnUndisturbedLog() {
    assertEquals(Cause.SYNC_TIME, ofRate());
    assertEquals(Cause.SYNC_TIME, ofWait(Wait.DEVICE));
    assertTrue(rateLimit().evidence().contains("238 µs"), rateLimit().evidence());
  }

  @Test
  void shouldNotBlameTheDeviceOrTheJvmForAPausedMachine() {
    pauses = Map.of(Wait.PAUSED_MACHINE, OFTEN);
    assertEquals(Cause.PAUSED_MACHINE, ofRate());
    assertEquals(Cause.PAUSED_MACHINE, ofWait(Wait.PAUSED_MACHINE));
    throttledNs = 50 * MS;
    assertEquals(Cause.CPU_QUOTA, ofWait(Wait.PAUSED_MACHINE));
    throttledNs = 150 * MS;
    assertEquals(Cause.CPU_QUOTA, ofRate());
  }

  @Test
  void shouldNotNameAPausedMachineThatMayOnlyBeBusy() {
    pauses = Map.of();
    assertEquals(Cause.UNKNOWN, ofWait(Wait.PAUSED_MACHINE));
  }

  @Test
  void shouldMentionStallsBesideAnotherLimit() {
    assertFalse(rateLimit().evidence().contains("stalled"));
    pauses = Map.of(Wait.PAUSED_MACHINE, new Pauses(3, 40 * MS, 14 * MS));
    Limit limit = rateLimit();
    assertEquals(Cause.SYNC_TIME, limit.cause());
    assertTrue(limit.evidence().contains("stalled 3 times for up to 14.0 ms"), limit.evidence());
  }

  @Test
  void shouldTakeANarrowMajorityOnlyFromAMachineThatStalls() {
    SlowCommits slow = new SlowCommits(14 * MS, Map.of(Wait.DEVICE, 40L, Wait.PAUSED_MACHINE, 60L));
    assertEquals(Cause.UNKNOWN, tail().ofSlowCommits(slow).cause());
    pauses = Map.of(Wait.PAUSED_MACHINE, OFTEN);
    assertEquals(Cause.PAUSED_MACHINE, tail().ofSlowCommits(slow).cause());
  }

  @Test
  void shouldNameTheCollectionsThatTheJvmReports() {
    pauses = Map.of(Wait.JVM_PAUSE, OFTEN);
    assertEquals(Cause.JVM_PAUSE, ofRate());
    assertEquals(Cause.JVM_PAUSE, ofWait(Wait.JVM_PAUSE));
  }

  @Test
  void shouldNameADeclaredCapOnlyIfItIsReached() {
    maxWrites = 50_000L;
    maxBytes = 500 * MIB;
    assertEquals(Cause.SYNC_TIME, ofRate());
    maxWrites = 8_000L;
    maxBytes = 500 * MIB;
    assertEquals(Cause.OPERATION_CAP, ofRate());
    maxWrites = 50_000L;
    maxBytes = 25 * MIB;
    assertEquals(Cause.BANDWIDTH, ofRate());
  }

  @Test
  void shouldDistinguishAHiddenCapFromSlowSyncsAndRandomStalls() {
    syncsPerSecond(500);
    assertEquals(Cause.SYNC_TIME, ofRate());
    steady = true;
    assertEquals(Cause.OPERATION_CAP, ofRate());
    medianSyncNs = 2 * MS;
    assertEquals(Cause.SYNC_TIME, ofRate());
  }

  @Test
  void shouldDistinguishBandwidthFromTheLargeGroupsOfSlowSyncs() {
    logBytes = 200 * MIB;
    syncsPerSecond(200);
    assertEquals(Cause.BANDWIDTH, ofRate());
    smallSyncNs = 4 * MS;
    assertEquals(Cause.SYNC_TIME, ofRate());
  }

  @Test
  void shouldDistinguishOtherWritersFromTheFileSystemsOwnWrites() {
    deviceBytes = 400 * MIB;
    assertEquals(Cause.OTHER_WRITERS, ofWait(Wait.DEVICE));
    mapped = true;
    assertEquals(Cause.UNKNOWN, ofWait(Wait.DEVICE));
    copiesOnWrite = true;
    assertEquals(Cause.SYNC_TIME, ofWait(Wait.DEVICE));
    flushes = 4 * syncs;
    assertEquals(Cause.OTHER_WRITERS, ofWait(Wait.DEVICE));
  }

  @Test
  void shouldNameOtherWritersBeforeThePausesThatTheyCause() {
    pauses = Map.of(Wait.PAUSED_MACHINE, OFTEN);
    deviceBytes = 400 * MIB;
    assertEquals(Cause.OTHER_WRITERS, ofRate());
    busyShare = 0.2;
    assertEquals(Cause.PAUSED_MACHINE, ofRate());
  }

  @Test
  void shouldNameTheSenderOnlyIfOneCoreHeldItBack() {
    Limit core = new Limit(Cause.ONE_CORE, "One thread.", "Use a faster core.");
    assertEquals(Cause.SENDER, limits().ofLateSender(core).cause());
    usedCpus = 1.9;
    Limit all = new Limit(Cause.PROCESSOR, "All CPUs.", "Use more CPUs.");
    assertEquals(Cause.PROCESSOR, limits().ofLateSender(all).cause());
  }

  @Test
  void shouldNotBlameTheSenderOfALoadThatTheLogBlocked() {
    Window window = new Window();
    window.thread = 0.9;
    assertEquals(Cause.SENDER, ofLoad(window.builder().missed("slow"), Wait.QUEUE));
    assertEquals(
        Cause.ONE_CORE,
        ofLoad(window.builder().metric("blockedSends", 1.0).missed("slow"), Wait.QUEUE));
  }

  @Test
  void shouldAskTheResourcesOnlyWhereTheSlowCommitsWaitedUnseen() {
    Observation sustained = new Window().builder().ok();
    assertEquals(Cause.QUEUE, ofLoad(sustained, Wait.QUEUE));
    seenWhole = false;
    assertEquals(Cause.SYNC_TIME, ofLoad(sustained, Wait.QUEUE));
    assertEquals(Cause.SENDER, ofLoad(sustained, Wait.SENDER));
  }

  private Cause ofLoad(Observation window, Wait wait) {
    SlowCommits slow = new SlowCommits(10 * MS, Map.of(wait, 100L));
    return limits().ofLoad(window, Map.of(Slo.Statistic.P99, slow), Slo.NONE).cause();
  }

  @Test
  void shouldSayUnknownInsteadOfGuessing() {
    Map<Wait, Long> mixed = Map.of(Wait.DEVICE, 40L, Wait.QUEUE, 30L, Wait.JVM_PAUSE, 30L);
    assertEquals(Cause.UNKNOWN, tail().ofSlowCommits(new SlowCommits(MS, mixed)).cause());

    assertEquals(Cause.QUEUE, ofWait(Wait.QUEUE));
    seenWhole = false;
    assertEquals(Cause.UNKNOWN, ofWait(Wait.QUEUE));
  }

  @Test
  void shouldNotBlameTheQueueWhileTheLimitIsUnknown() {
    SlowCommits slow = new SlowCommits(MS, Map.of(Wait.QUEUE, 90L, Wait.UNKNOWN, 10L));
    assertTrue(tail().ofSlowCommits(slow).evidence().contains("or more: queue 90, unknown 10."));
    seenWhole = false;
    assertTrue(tail().ofSlowCommits(slow).evidence().contains("or more: unknown 100."));
  }
}
