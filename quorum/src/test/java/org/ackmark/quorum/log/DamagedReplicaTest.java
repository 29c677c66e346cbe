package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.CorruptSnapshotException;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage to the files of byzantium costs the others nothing, shows, and is mended. */
class DamagedReplicaTest {
  private final Set<Guard> without = EnumSet.noneOf(Guard.class);
  private final SimLogs logs =
      new SimLogs(
          SimLogs.Setup.of(Quorum.majority(3))
              .withSnapshots()
              .withRules(GuardMutant.CORRECT.rules(1, without), disk -> disk));
  private QuorumWal log;
  private LogStore store;
  private int keys;

  @BeforeEach
  void begin() throws IOException {
    lead(ATHENS);
    put(3);
    pause();
  }

  @AfterEach
  void close() {
    logs.close();
  }

  private void lead(NodeId id) throws IOException {
    log = logs.lead(id);
    store = logs.store(id, log);
    assertEquals(keys, store.scan(Bytes.EMPTY, Bytes.EMPTY, 99).size());
  }

  private void put(int count) {
    for (int i = 0; i < count; i++) {
      logs.cluster.await(store.putAsync(Bytes.utf8("key" + ++keys), Bytes.utf8("value")));
    }
  }

  private void pause() {
    logs.cluster.runFor(SimLogs.OPTIONS.retry().multipliedBy(20));
  }

  private void snapshot() throws Exception {
    store.snapshot();
    pause();
  }

  private SimDisk disk() {
    return logs.node(BYZANTIUM).disk("log");
  }

  private void damage(SimDamage damage, String prefix) throws IOException {
    List<String> names = SimDamage.files(disk(), prefix);
    assertFalse(names.isEmpty(), prefix);
    for (String name : names) {
      damage.apply(disk(), name, new SplittableRandom(1));
    }
  }

  private void start(NodeId... ids) {
    Arrays.stream(ids).forEach(id -> logs.node(id).start());
  }

  /** Cyrene stops with three records; the others replace five with a snapshot. */
  private void leaveCyreneBehind() throws Exception {
    logs.stop(CYRENE);
    put(2);
    snapshot();
  }

  /**
   * A guard that is off stands for a node of version 1.0.0, and a directory of that version has no
   * mark.
   */
  @ParameterizedTest
  @CsvSource({
    "true, false, true, 0, 3",
    "true, false, false, 1, 3",
    "true, false, false, 0, 3",
    "false, true, false, 0, 3",
    "false, false, true, 0, 0"
  })
  void shouldNotWipeALaggingReplicaIfEitherSideKnowsBetter(
      boolean sender, boolean receiver, boolean marked, int laterPuts, int kept) throws Exception {
    leaveCyreneBehind();
    put(laterPuts);
    logs.stop(ATHENS, BYZANTIUM);
    damage(SimDamage.REMOVED, "snapshot");
    if (!marked) {
      damage(SimDamage.REMOVED, ReplicaDirectory.STORE_MARK);
    }
    without.addAll(sender ? Set.of() : Set.of(Guard.SENDER_OF_STORE));
    without.addAll(receiver ? Set.of() : Set.of(Guard.RECEIVER_OF_STORE));
    start(BYZANTIUM, CYRENE);
    for (NodeId leader : List.of(BYZANTIUM, CYRENE)) {
      logs.cluster.await(logs.start(leader).handle((_, _) -> leader));
    }
    assertEquals(kept, logs.contents(CYRENE).size());
  }

  @Test
  void shouldNotGiveUpAnEarlierSnapshotForNone() throws Exception {
    snapshot();
    leaveCyreneBehind();
    logs.stop(ATHENS, BYZANTIUM);
    damage(SimDamage.REMOVED, "snapshot");
    without.add(Guard.SENDER_OF_STORE);
    start(BYZANTIUM, CYRENE);
    assertSays("the sender has none", logs.refusal(logs.start(CYRENE)));
    assertEquals(4, logs.replica(CYRENE).log().firstLsn());
  }

  @Test
  void shouldNotSendAnEmptiedSnapshotAsASkip() throws Exception {
    leaveCyreneBehind();
    logs.stop(ATHENS);
    damage(SimDamage.EMPTIED, "snapshot");
    without.add(Guard.RECEIVER_OF_STORE);
    start(CYRENE);
    assertSays("ends early", logs.refusal(logs.start(CYRENE)));
    assertEquals(3, logs.contents(CYRENE).size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldReportAFollowersSnapshotAndFetchItAgain(SimDamage damage) throws Exception {
    for (boolean restarts : new boolean[] {true, false}) {
      snapshot();
      damage(damage, "snapshot");
      if (restarts) {
        logs.restart(BYZANTIUM, CrashClass.PROCESS);
      }
      logs.cluster
          .loop()
          .runUntil(() -> problem(log, BYZANTIUM).contains("snapshot"), SimLogs.TIMEOUT);
      assertSays("snapshot is damaged or missing", problem(log, BYZANTIUM));
      assertSays("file=snapshot-", logs.replica(BYZANTIUM).state().problem().orElse(""));
      pause();
      assertEquals(
          "", problem(log, BYZANTIUM) + logs.replica(BYZANTIUM).state().problem().orElse(""));
    }
    lead(BYZANTIUM);
  }

  @Test
  void shouldReportTheLeadersOwnSnapshotUntilTheNextOne() throws Exception {
    lead(BYZANTIUM);
    snapshot();
    damage(SimDamage.FLIPPED, "snapshot");
    pause();
    assertSays("file=snapshot-", problem(log, BYZANTIUM));
    put(1);
    snapshot();
    assertEquals("", problem(log, BYZANTIUM));
  }

  @Test
  void shouldAskForASnapshotIfTheDamagedOneWasTheOnlyOne() throws Exception {
    lead(BYZANTIUM);
    store.snapshot();
    logs.stop(BYZANTIUM);
    damage(SimDamage.FLIPPED, "snapshot");
    start(BYZANTIUM);
    lead(ATHENS);
    pause();
    assertSays("take a snapshot on the leader", problem(log, BYZANTIUM));
    snapshot();
    lead(BYZANTIUM);
  }

  @Test
  void shouldNotDeposeTheLeaderForANodeThatCannotOpenItsStore() throws Exception {
    snapshot();
    logs.ailing(BYZANTIUM).copyRoomBytes = 0;
    damage(SimDamage.FLIPPED, "snapshot");
    pause();
    logs.awaitFailure(CorruptSnapshotException.class, logs.start(BYZANTIUM));
    damage(SimDamage.REMOVED, "snapshot");
    logs.restart(BYZANTIUM, CrashClass.POWER);
    logs.awaitFailure(CorruptSnapshotException.class, logs.start(BYZANTIUM));
    put(1);
  }

  @Test
  void shouldNotDiscardRecordsForADamagedSnapshot() throws Exception {
    logs.ailing(BYZANTIUM).copyRoomBytes = 0;
    snapshot();
    disk().create(SimDamage.snapshotName(3), FileMethod.FDATASYNC).close();
    logs.restart(BYZANTIUM, CrashClass.PROCESS);
    pause();
    assertEquals(3, logs.contents(BYZANTIUM).size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldFetchTheHistoryFromASoundReplica(SimDamage damage) throws Exception {
    lead(BYZANTIUM);
    leaveCyreneBehind();
    logs.stop(ATHENS);
    logs.awaitFailure(
        IOException.class, store.putAsync(Bytes.utf8("ahead"), Bytes.EMPTY).toCompletableFuture());
    logs.restart(BYZANTIUM, CrashClass.PROCESS);
    damage(damage, "snapshot");
    start(ATHENS, CYRENE);
    lead(CYRENE);
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotFinishAnInstallationWhoseCopyIsDamaged(SimDamage damage) throws Exception {
    logs.stop(BYZANTIUM);
    put(2);
    snapshot();
    SnapshotCopies.in(disk()).write(5, 0, SnapshotCopies.in(log.directory().get()).read(5, 0, 999));
    TermFile.Content stored = new TermFile(disk()).load().orElseThrow();
    new TermFile(disk()).store(stored.terms().installing(5), stored.membership());
    damage(damage, "snapshot");
    assertInstanceOf(
        CorruptSnapshotException.class,
        assertThrows(UncheckedIOException.class, () -> start(BYZANTIUM)).getCause());
    assertEquals(1, StoredLog.read(disk()).firstLsn());
  }

  /** Restarts byzantium with its segments cut off before that key, which looks like a torn tail. */
  private void loseRecordsFrom(String key) throws IOException {
    logs.stop(BYZANTIUM);
    boolean later = false;
    for (String name : SimDamage.files(disk(), "segment")) {
      int offset = new String(disk().contents(name), StandardCharsets.ISO_8859_1).indexOf(key);
      if (later) {
        disk().delete(name);
      } else if (offset >= 0) {
        disk().truncate(name, offset);
        later = true;
      }
    }
    assertTrue(later, key);
    start(BYZANTIUM);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWaitForTheOnlyReplicaThatHasTheLastRecord(boolean guarded) throws Exception {
    lead(BYZANTIUM);
    pause();
    logs.stop(CYRENE);
    put(1);
    loseRecordsFrom("key4");
    start(CYRENE);
    logs.cluster.network().slow(ATHENS, CYRENE, SimLogs.HOP.toNanos());
    without.addAll(guarded ? Set.of() : Set.of(Guard.REPLICA_AHEAD));
    assertEquals(guarded ? 4 : 3, logs.lead(CYRENE).appendedLsn());
  }

  @Test
  void shouldNotTakeFromALeaderWhatItHasJustAcknowledged() throws Exception {
    logs.stop(CYRENE);
    put(1);
    logs.replica(ATHENS).close();
    logs.stop(ATHENS);
    loseRecordsFrom("key4");
    start(CYRENE);
    log = logs.lead(CYRENE);
    start(ATHENS);
    pause();
    assertEquals(4, logs.contents(ATHENS).size());
    assertSays("records that were committed", problem(log, ATHENS));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTakeASnapshotAsProofThatItsRecordsWereCommitted(boolean ofDamaged) throws Exception {
    NodeId leader = ofDamaged ? BYZANTIUM : ATHENS;
    log = logs.lead(leader);
    store =
        LogStore.open(
            logs.host(leader).disk("log"),
            (_, _) -> log,
            StoreOptions.MANUAL.withLowWaterMark((_, _) -> 1));
    pause();
    logs.stop(CYRENE);
    put(1);
    store.snapshot();
    logs.stop(ATHENS);
    loseRecordsFrom("key4");
    start(CYRENE);
    assertEquals(
        ofDamaged, logs.cluster.await(logs.start(CYRENE).handle((_, refusal) -> refusal != null)));
    start(ATHENS);
    pause();
    assertEquals(4, logs.contents(ATHENS).size());
  }

  @Test
  void shouldNotForgetInANewTermHowFarAReplicaHadCome() throws Exception {
    logs.stop(CYRENE);
    put(2);
    pause();
    lead(ATHENS);
    logs.cluster.runFor(SimLogs.HOP.multipliedBy(8));
    logs.stop(ATHENS);
    loseRecordsFrom("key4");
    start(CYRENE);
    assertSays("older copy, or damaged", logs.refusal(logs.start(CYRENE)));
  }

  @Test
  void shouldNoticeASecondLossRightAfterTheFirstIsMended() throws Exception {
    loseRecordsFrom("key3");
    logs.cluster
        .loop()
        .runUntil(
            () ->
                logs.replica(BYZANTIUM).copy().membership().generation() > 0
                    && problem(log, BYZANTIUM).isEmpty(),
            SimLogs.TIMEOUT);
    logs.stop(ATHENS);
    loseRecordsFrom("key3");
    assertSays("older copy, or damaged", logs.refusal(logs.start(BYZANTIUM)));
  }

  @Test
  void shouldNotLetALaterTermMakeUpForLostRecords() throws Exception {
    Term before = log.term();
    var _ = logs.start(ATHENS);
    logs.cluster
        .loop()
        .runUntil(() -> logs.replica(BYZANTIUM).copy().adopted().isAbove(before), SimLogs.TIMEOUT);
    logs.stop(ATHENS);
    loseRecordsFrom("key3");
    assertSays("older copy, or damaged", logs.refusal(logs.start(BYZANTIUM)));
  }

  @Test
  void shouldNotReportAReadErrorThatHasPassed() throws Exception {
    lead(BYZANTIUM);
    snapshot();
    disk().faults().failReads(SimDamage.files(disk(), "snapshot").getFirst(), 0);
    pause();
    assertSays("can't be read", problem(log, BYZANTIUM));
    disk().faults().clear();
    pause();
    assertEquals("", problem(log, BYZANTIUM));
  }

  @Test
  void shouldNotReportAFailedTransferOnceNoSnapshotIsNeeded() throws Exception {
    snapshot();
    logs.ailing(BYZANTIUM).copyRoomBytes = 0;
    disk().faults().failReads(SimDamage.files(disk(), "snapshot").getFirst(), 0);
    pause();
    assertSays("can't be stored", problem(log, BYZANTIUM));

    disk().faults().clear();
    pause();
    assertEquals(
        "", problem(log, BYZANTIUM) + logs.replica(BYZANTIUM).state().problem().orElse(""));
  }

  @Test
  void shouldNotCountAReplicaWithoutSegmentsUntilItIsFilledAgain() throws Exception {
    snapshot();
    put(1);
    lead(ATHENS); // so the snapshot ends before the term's first record
    put(1);
    logs.stop(BYZANTIUM);
    damage(SimDamage.REMOVED, "segment");
    start(BYZANTIUM);
    assertSays("the replacement has not caught up", logs.refusal(logs.start(BYZANTIUM)));
    pause();
    assertEquals(logs.replica(ATHENS).copy().history(), logs.replica(BYZANTIUM).copy().history());
    lead(BYZANTIUM);
  }
}
