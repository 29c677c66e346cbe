package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.CorruptSnapshotException;
import org.ackmark.wal.store.LogStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While the background check rests, each use of a snapshot still brings its damage to light. */
class RestingCheckTest {
  private static final class Resting extends Rules {
    @Override
    Duration snapshotRest(Workers workers) {
      return Duration.ofHours(6);
    }
  }

  private final SimLogs logs =
      new SimLogs(
          SimLogs.Setup.of(Quorum.majority(3))
              .withSnapshots()
              .withRules(new Resting(), disk -> disk));
  private QuorumWal log;
  private LogStore store;

  /** Cyrene is stopped, and lacks records that the others have replaced with a snapshot. */
  @BeforeEach
  void begin() throws Exception {
    log = logs.lead(ATHENS);
    store = logs.store(ATHENS, log);
    pause();
    logs.stop(CYRENE);
    put();
    store.snapshot();
    pause();
  }

  @AfterEach
  void close() {
    logs.close();
  }

  private void put() {
    logs.cluster.await(store.putAsync(Bytes.utf8("key"), Bytes.utf8("value")));
  }

  private void pause() {
    logs.cluster.runFor(SimLogs.OPTIONS.retry().multipliedBy(40));
  }

  private void damage(SimDamage damage, NodeId id) throws IOException {
    damage.apply(logs.node(id).disk("log"), SimDamage.snapshotName(1), new SplittableRandom(1));
  }

  private String ownProblem(NodeId id) {
    return logs.replica(id).state().problem().orElse("");
  }

  @Test
  void shouldNotReadASnapshotThatNobodyUses() throws Exception {
    damage(SimDamage.FLIPPED, ATHENS);
    pause();
    assertEquals("", problem(log, ATHENS));
  }

  @ParameterizedTest
  @EnumSource
  void shouldReportASnapshotThatCannotBeSent(SimDamage damage) throws Exception {
    damage(damage, ATHENS);
    logs.node(CYRENE).start();
    pause();
    assertSays("file=snapshot-", problem(log, ATHENS));

    put();
    store.snapshot();
    pause();
    assertEquals("", problem(log, ATHENS) + problem(log, CYRENE));
  }

  @ParameterizedTest
  @EnumSource
  void shouldReportASnapshotThatCannotBeBackedUp(SimDamage damage) throws Exception {
    damage(damage, ATHENS);
    assertThrows(IOException.class, () -> Backup.update(store, new SimDisk("backup")));
    pause();
    assertSays("file=snapshot-", problem(log, ATHENS));
  }

  @ParameterizedTest
  @EnumSource
  void shouldReplaceASnapshotThatANewLeaderCannotFetch(SimDamage damage) throws Exception {
    logs.stop(ATHENS);
    damage(damage, BYZANTIUM);
    logs.node(CYRENE).start();
    var _ = logs.refusal(logs.start(CYRENE));

    logs.node(ATHENS).start();
    logs.lead(ATHENS);
    pause();
    assertEquals(1, logs.replica(BYZANTIUM).snapshot().orElseThrow().losses());
    assertEquals("", ownProblem(BYZANTIUM));
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotDeposeTheLeaderForAFollowerWhoseSnapshotIsDamaged(SimDamage damage)
      throws Exception {
    damage(damage, BYZANTIUM);
    logs.awaitFailure(CorruptSnapshotException.class, logs.start(BYZANTIUM));
    pause();
    put();
    assertEquals("", ownProblem(BYZANTIUM));
  }
}
