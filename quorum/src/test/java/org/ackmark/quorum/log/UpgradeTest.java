package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.released.LogSample;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Directories of a version that stored no identity get one, whatever happens meanwhile. */
class UpgradeTest {
  /** In the released sample, athens lacks the records after LSN 40. */
  private static final long LAST_LSN = 70;

  private static SimLogs released() throws IOException {
    SimLogs logs = SimLogs.of(3);
    for (NodeId id : logs.members) {
      SimDisk disk = new SimDisk(id.name());
      LogSample.unpack("replicas", id.name() + "/", disk);
      disk.sync();
      logs.stop(id);
      logs.node(id).mount("log", disk);
    }
    return logs;
  }

  private static void requireOneLog(SimLogs logs, NodeId leader) {
    logs.members.forEach(id -> logs.node(id).start());
    QuorumWal log = logs.lead(leader);
    assertEquals(LAST_LSN, log.appendedLsn());
    logs.putAll(log, "new");
    logs.cluster.runFor(Duration.ofMillis(200));
    for (NodeId id : logs.members) {
      assertEquals("", problem(log, id), id.name());
      assertEquals(SimLogs.contents(log), logs.contents(id), id.name());
    }
  }

  /**
   * The stale athens leads while cyrene is down. The power fails before each change to a disk in
   * turn. Then another pair, which may know nothing of the first attempt, starts the log.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldGiveAllTheSameIdentityAfterAPowerLossAtEachStep(int away) throws IOException {
    List<List<SimDisk>> states = new ArrayList<>();
    try (SimLogs logs = released()) {
      List<SimDisk> disks = logs.members.stream().map(id -> logs.node(id).disk("log")).toList();
      for (SimDisk disk : disks) {
        disk.hook(operation -> {
          if (operation.kind() == Operation.Kind.SYNC_DIRECTORY) {
            states.add(disks.stream().map(each -> each.crashLosingAll(CrashClass.POWER)).toList());
          }
        });
      }
      logs.node(ATHENS).start();
      logs.node(BYZANTIUM).start();
      logs.lead(ATHENS);
    }
    assertTrue(states.size() > 10, "vacuous: states=" + states.size());
    for (List<SimDisk> state : states) {
      try (SimLogs logs = SimLogs.of(3)) {
        logs.members.forEach(id -> logs.mount(id, state.get(id.number())));
        logs.stop(logs.members.get(away));
        assertEquals(LAST_LSN, logs.lead(CYRENE).appendedLsn());
        requireOneLog(logs, logs.members.get(away));
      }
    }
  }

  @Test
  void shouldNotCountAnEmptyDirectoryDuringTheUpgrade() throws IOException {
    try (SimLogs logs = released()) {
      logs.node(ATHENS).start();
      logs.mount(BYZANTIUM, new SimDisk("mount point"));
      assertSays("byzantium: the directory was empty", logs.refusal(logs.start(ATHENS)));
      requireOneLog(logs, ATHENS);
    }
  }

  @Test
  void shouldNotLetAReleasedDirectoryJoinALogThatWasCreatedLater() throws IOException {
    try (SimLogs old = released();
        SimLogs logs = SimLogs.of(3)) {
      logs.stop(CYRENE);
      QuorumWal log = logs.lead(ATHENS);
      logs.mount(CYRENE, old.unmount(CYRENE));
      logs.settle();
      assertSays("another log", problem(log, CYRENE));
      assertEquals(LAST_LSN, logs.replica(CYRENE).log().appendedLsn());
    }
  }
}
