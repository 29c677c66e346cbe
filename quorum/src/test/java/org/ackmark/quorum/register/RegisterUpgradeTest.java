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

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.released.LogSample;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replicas and directories of 1.4.0, which have no identity, are upgraded one at a time. */
class RegisterUpgradeTest {
  private static final RegisterOptions ABD = RegisterOptions.abd(THREE, Quorum.majority(3));

  private final Cities cities = new Cities();
  private final Set<NodeId> upgraded = new HashSet<>();
  private final RegisterStore store;

  RegisterUpgradeTest() {
    for (NodeId node : THREE) {
      cities.withReplica(
          node,
          Variant.SYNC,
          Level.SYNCED,
          data -> upgraded.contains(node) ? new RegisterReplica(data) : new TrustingReplica(data));
    }
    store = cities.client(ALICE, ABD);
  }

  @AfterEach
  void close() {
    cities.close();
  }

  @Test
  void shouldNeitherStopNorLoseAWriteWhileOneReplicaAfterAnotherIsUpgraded() {
    cities.put(store, "title", "value");
    for (NodeId node : THREE) {
      cities.node(node).crash(CrashClass.PROCESS);
      cities.put(store, "without " + node, "value");
      assertEquals(
          "value",
          cities.get(cities.newcomer(new NodeId(20 + node.number(), "new"), ABD), "title"));
      upgraded.add(node);
      cities.node(node).start();
      cities.put(store, "with " + node, "value");
      cities.cluster.runFor(Duration.ofSeconds(1));
    }
    for (NodeId node : THREE) {
      assertEquals("value", cities.get(store, "without " + node));
      Identity its = cities.identity(node).orElseThrow();
      assertTrue(its.holdsSeat(node.number(), its.roster()), its::toString);
    }
  }

  /**
   * 1.4.0 wrote the archive: the keys k0 to k19, and then a delete of k3. Cyrene has missed all
   * from k10 on, for which delphi holds hints. Athens has a snapshot.
   */
  @Test
  void shouldLoseNoValueTombstoneHintOrRestartThatAReleaseStored() throws IOException {
    try (Cities released = Cities.three().withFallback(DELPHI, THREE)) {
      released.newcomer(ALICE, ABD);
      for (NodeId node : THREE) {
        mountReleased(released, node, Cities.DATA);
      }
      mountReleased(released, DELPHI, "hints");
      mountReleased(released, ALICE, "own");
      assertEquals(11, released.hintsOn(DELPHI));
      released.cluster.runFor(Duration.ofMillis(100));
      assertEquals("v19", released.copy(CYRENE, "k19"));
      RegisterStore alice = released.coordinator(ALICE);
      for (int i = 0; i < 20; i++) {
        assertEquals(i == 3 ? "" : "v" + i, released.get(alice, "k" + i));
      }
      released.put(alice, "k19", "later");
      Tag tag = new Tag(released.await(alice.readAsync(Bytes.utf8("k19"))).version());
      assertEquals(Tag.abd(21, 2, ALICE.number()), tag);
    }
  }

  private static void mountReleased(Cities cities, NodeId node, String name) throws IOException {
    SimDisk disk = new SimDisk(name);
    LogSample.unpack("registers", node.name() + "/", disk);
    cities.node(node).crash(CrashClass.PROCESS);
    cities.node(node).mount(name, disk);
    cities.node(node).start();
  }

  private void upgrade(NodeId node) {
    upgraded.add(node);
    cities.node(node).crash(CrashClass.PROCESS);
    cities.node(node).start();
  }

  @Test
  void shouldNotTrustAReplicaForEverThatHadNoIdentityWhenItWasLastAsked() {
    cities.cluster.runFor(Duration.ofSeconds(3));
    THREE.forEach(this::upgrade);
    RegisterStore writer = cities.client(BOB, ABD);
    cities.separate(BOB, CYRENE);
    cities.put(writer, "title", "new");
    cities.exchange(BYZANTIUM, new SimDisk("empty"));
    cities.node(ATHENS).crash(CrashClass.PROCESS);
    cities.awaitFailure(store.readAsync(Bytes.utf8("title")));
  }

  @Test
  void shouldNotFoundASetFromUnmountedVolumesBesideAnOldReplica() {
    cities.put(store, "title", "value");
    cities.settle();
    upgraded.addAll(List.of(ATHENS, BYZANTIUM));
    SimDisk athens = cities.exchange(ATHENS, new SimDisk("empty"));
    SimDisk byzantium = cities.exchange(BYZANTIUM, new SimDisk("empty"));
    RegisterStore reader = cities.newcomer(BOB, ABD);
    cities.awaitFailure(reader.readAsync(Bytes.utf8("title")));

    cities.exchange(ATHENS, athens);
    upgrade(CYRENE);
    assertEquals(Map.of(), cities.await(reader.checkReplicas()));
    cities.exchange(BYZANTIUM, byzantium);
    assertEquals(Map.of(), cities.await(reader.checkReplicas()));
    assertEquals("value", cities.get(reader, "title"));
  }

  @Test
  void shouldFillADirectoryThatIsEmptyUnlikeTheOthersAtTheUpgrade() {
    cities.separate(ALICE, CYRENE);
    cities.put(store, "title", "value");
    upgraded.addAll(THREE);
    cities.heal();
    cities.put(store, "other", "value");
    cities.settle();
    THREE.forEach(node -> cities.node(node).crash(CrashClass.PROCESS));
    cities.exchange(BYZANTIUM, new SimDisk("empty"));
    THREE.forEach(node -> cities.node(node).start());
    RegisterStore reader = cities.client(BOB, ABD);
    cities.node(ATHENS).crash(CrashClass.PROCESS);
    assertEquals("value", cities.get(reader, "title"));
  }
}
