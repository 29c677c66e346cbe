package org.ackmark.quorum.register;

import static org.ackmark.quorum.register.Cities.ALICE;
import static org.ackmark.quorum.register.Cities.ATHENS;
import static org.ackmark.quorum.register.Cities.BOB;
import static org.ackmark.quorum.register.Cities.BYZANTIUM;
import static org.ackmark.quorum.register.Cities.CYRENE;
import static org.ackmark.quorum.register.Cities.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.DiskSpeed;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.sim.CrashClass;
import org.junit.jupiter.api.Test;

/**
 * "Memory on W, disk on one": athens syncs, byzantium and cyrene only write, and a write waits for
 * any two, as with the durable write of Dynamo (DeCandia and others, SOSP 2007). What that gains,
 * and what it loses.
 */
class SyncOnOneScenarioTest {
  private static final long ROUND_TRIP_NS = 2 * Cities.HOP.toNanos();

  private static Cities syncOnAthens() {
    return new Cities()
        .withReplicas(List.of(ATHENS), Variant.SYNC, Level.SYNCED)
        .withReplicas(List.of(BYZANTIUM, CYRENE), Variant.BUFFERED, Level.WRITTEN);
  }

  private static RegisterStore client(Cities cities, NodeId id, int r) {
    Quorum quorum = new Quorum(3, r, 2, Level.WRITTEN);
    return cities.client(id, RegisterOptions.lww(THREE, quorum, ReadRepair.NONE));
  }

  /** What a write costs. */
  private record Cost(long latencyNs, long syncs) {}

  private static Cost costOfAWrite(Cities cities) {
    RegisterStore store = client(cities, ALICE, 2);
    long syncsBefore = THREE.stream().mapToLong(cities::syncs).sum();
    long startedNs = cities.cluster.loop().nowNs();
    cities.put(store, "title", "value");
    long latencyNs = cities.cluster.loop().nowNs() - startedNs;
    cities.settle();
    return new Cost(latencyNs, THREE.stream().mapToLong(cities::syncs).sum() - syncsBefore);
  }

  /** X4: it saves the wait for a sync, and two syncs of three. */
  @Test
  void shouldWaitForNoSyncAndMakeOneInsteadOfThree() {
    try (Cities one = syncOnAthens();
        Cities all = Cities.three()) {
      assertEquals(new Cost(ROUND_TRIP_NS + DiskSpeed.USUAL.writeNs(), 1), costOfAWrite(one));
      assertEquals(new Cost(ROUND_TRIP_NS + DiskSpeed.USUAL.syncNs(), 3), costOfAWrite(all));
    }
  }

  /** X4: one power cut in memory is enough to miss an acknowledged write, synced copy or not. */
  @Test
  void shouldMissAnAcknowledgedWriteAfterOnePowerCutThoughAthensHasSyncedIt() {
    try (Cities one = syncOnAthens();
        Cities all = Cities.three()) {
      assertEquals("", readByTheOthersAfterAPowerCut(one));
      assertEquals("value", readByTheOthersAfterAPowerCut(all));
    }
  }

  /** Athens and byzantium acknowledge, byzantium loses power, and athens is not asked. */
  private static String readByTheOthersAfterAPowerCut(Cities cities) {
    RegisterStore atAlice = client(cities, ALICE, 2);
    RegisterStore atBob = client(cities, BOB, 2);
    cities.separate(ALICE, CYRENE);
    cities.put(atAlice, "title", "value");
    cities.settle();
    assertEquals("value", cities.copy(ATHENS, "title"));
    restart(cities, BYZANTIUM);
    cities.separate(BOB, ATHENS);
    return cities.get(atBob, "title");
  }

  private static void restart(Cities cities, NodeId... unlucky) {
    List.of(unlucky).forEach(id -> cities.node(id).crash(CrashClass.POWER));
    List.of(unlucky).forEach(id -> cities.node(id).start());
  }

  /** X4: after a blackout the write is on one disk, and majorities without that one miss it. */
  @Test
  void shouldKeepAWriteThroughABlackoutForThoseWhoAskAllReplicas() {
    try (Cities cities = syncOnAthens()) {
      RegisterStore majority = client(cities, ALICE, 2);
      RegisterStore everybody = client(cities, BOB, 3);
      cities.put(majority, "title", "value");
      cities.settle();
      restart(cities, ATHENS, BYZANTIUM, CYRENE);
      cities.separate(ALICE, ATHENS);
      assertEquals("", cities.get(majority, "title"));
      assertEquals("value", cities.get(everybody, "title")); // D + R > N: 1 + 3
    }
  }

  /** X4: the one sync is not waited for: a blackout before it is done leaves nothing at all. */
  @Test
  void shouldLeaveNothingOfAnAcknowledgedWriteWhenABlackoutComesBeforeTheOneSync() {
    try (Cities cities = syncOnAthens()) {
      RegisterStore everybody = client(cities, ALICE, 3);
      cities.node(ATHENS).speed(DiskSpeed.of(Duration.ZERO, Duration.ofMillis(50)));
      cities.put(everybody, "title", "value");
      restart(cities, ATHENS, BYZANTIUM, CYRENE);
      assertEquals("", cities.get(everybody, "title"));
    }
  }
}
