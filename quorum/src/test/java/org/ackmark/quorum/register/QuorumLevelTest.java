package org.ackmark.quorum.register;

import static org.ackmark.quorum.register.Cities.ALICE;
import static org.ackmark.quorum.register.Cities.ATHENS;
import static org.ackmark.quorum.register.Cities.BOB;
import static org.ackmark.quorum.register.Cities.BYZANTIUM;
import static org.ackmark.quorum.register.Cities.CYRENE;
import static org.ackmark.quorum.register.Cities.DELPHI;
import static org.ackmark.quorum.register.Cities.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.DiskSpeed;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica answers at the level of the quorum, whatever the level of its store, or refuses. */
class QuorumLevelTest {
  private static final Bytes KEY = Bytes.utf8("title");

  private static RegisterOptions majorityAt(Level level) {
    return RegisterOptions.abd(THREE, new Quorum(3, 2, 2, level));
  }

  private static Cities buffered() {
    return new Cities().withReplicas(THREE, Variant.BUFFERED, Level.RECEIVED);
  }

  private static void restartAll(Cities cities, CrashClass crash, List<NodeId> nodes) {
    nodes.forEach(node -> cities.node(node).crash(crash));
    nodes.forEach(node -> cities.node(node).start());
  }

  /** The second and the fourth row are the controls: the crash does take what the level allows. */
  @ParameterizedTest
  @CsvSource({
    "SYNCED,POWER,value",
    "WRITTEN,POWER,''",
    "WRITTEN,PROCESS,value",
    "RECEIVED,PROCESS,''"
  })
  void shouldNotLoseAWriteInACrashThatTheLevelSurvives(Level level, CrashClass crash, String left) {
    try (Cities cities = buffered()) {
      RegisterStore store = cities.client(ALICE, majorityAt(level));
      DiskSpeed slow = DiskSpeed.of(Duration.ofMillis(20), Duration.ofMillis(40));
      THREE.forEach(node -> cities.node(node).speed(slow));
      cities.put(store, "title", "value");
      restartAll(cities, crash, THREE);
      assertEquals(left, cities.get(store, "title"));
      assertEquals(
          Map.of(), cities.await(store.checkReplicas()), "a crash is no loss of a directory");
    }
  }

  @Test
  void shouldNotReturnAValueThatAPowerCutCanStillTake() {
    try (Cities cities = buffered()) {
      RegisterStore synced = cities.client(ALICE, majorityAt(Level.SYNCED));
      cities.put(cities.client(BOB, majorityAt(Level.WRITTEN)), "title", "value");
      assertEquals("value", cities.get(synced, "title"));
      restartAll(cities, CrashClass.POWER, THREE);
      assertEquals("value", cities.get(synced, "title"));
    }
  }

  @Test
  void shouldNotSyncForAQuorumThatDoesNotAskForIt() {
    try (Cities cities = buffered()) {
      RegisterStore store = cities.client(ALICE, majorityAt(Level.WRITTEN));
      long before = cities.syncs(ATHENS);
      cities.put(store, "title", "value");
      cities.get(cities.client(BOB, majorityAt(Level.WRITTEN)), "title");
      assertEquals(before, cities.syncs(ATHENS));
    }
  }

  @Test
  void shouldRefuseALevelThatAStoreInMemoryCannotReach() {
    try (Cities cities = new Cities().withReplicas(THREE, Variant.MEMORY, Level.RECEIVED)) {
      RegisterStore synced = cities.client(ALICE, majorityAt(Level.SYNCED));
      String message = cities.awaitFailure(synced.putAsync(KEY, KEY)).getMessage();
      assertTrue(
          message.endsWith("level=SYNCED, but this replica's store reaches only RECEIVED"),
          message);
      cities.put(cities.client(BOB, majorityAt(Level.RECEIVED)), "title", "value");
    }
  }

  private static RegisterStore sloppyWithoutTwoReplicas(Cities cities, Variant ofHints) {
    cities.withFallback(DELPHI, THREE, ofHints, Level.RECEIVED);
    Handoff handoff = Handoff.sloppy(Duration.ofMillis(5), DELPHI);
    RegisterOptions lww = RegisterOptions.lww(THREE, Quorum.majority(3), ReadRepair.NONE);
    RegisterStore store = cities.client(ALICE, lww.withHandoff(handoff));
    List.of(BYZANTIUM, CYRENE).forEach(node -> cities.node(node).crash(CrashClass.POWER));
    return store;
  }

  @Test
  void shouldNotLoseAHintThatCountedOrTheWriteThatItDelivered() {
    try (Cities cities = buffered()) {
      cities.put(sloppyWithoutTwoReplicas(cities, Variant.BUFFERED), "title", "value");
      restartAll(cities, CrashClass.POWER, List.of(DELPHI, BYZANTIUM, CYRENE));
      cities.cluster.runFor(Duration.ofMillis(100));
      assertEquals(0, cities.hintsOn(DELPHI));
      restartAll(cities, CrashClass.POWER, THREE);
      assertEquals("value", cities.copy(BYZANTIUM, "title"));
    }
  }

  @Test
  void shouldNotCountAHintInMemoryAsSynced() {
    try (Cities cities = buffered()) {
      RegisterStore store = sloppyWithoutTwoReplicas(cities, Variant.MEMORY);
      assertEquals(1, cities.awaitFailure(store.putAsync(KEY, KEY)).answered());
      assertEquals(2, cities.hintsOn(DELPHI));
    }
  }
}
