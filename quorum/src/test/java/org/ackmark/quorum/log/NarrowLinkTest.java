package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.quorum.sim.MessageHook;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * On a link that needs far longer than the timeout for what is missing, a replica still catches up.
 */
class NarrowLinkTest {
  private static final long BYTES_PER_SECOND = 100_000;

  /** One whole batch would take ten timeouts. */
  private static final LogOptions OPTIONS =
      LogOptions.DEFAULTS.withTimes(SimLogs.TIMEOUT, Duration.ofMillis(40));

  private static final int RECORDS = 100;
  private static final String VALUE = "x".repeat(4_000);

  private long carriedBytes;

  private SimLogs open() {
    SimLogs.Setup setup = SimLogs.Setup.of(Quorum.majority(3)).withOptions(OPTIONS);
    SimLogs logs = new SimLogs(setup.withSnapshots());
    logs.limitLinks(CYRENE, BYTES_PER_SECOND);
    logs.cluster
        .network()
        .hook(envelope -> {
          WireOut counted = WireOut.counting();
          new LogCodec().write(envelope.message(), counted);
          carriedBytes +=
              envelope.to().equals(CYRENE) && logs.node(CYRENE).isUp() ? counted.bytes() : 0;
          return MessageHook.Fate.TRAVELS;
        });
    return logs;
  }

  private static LogStore fillWithoutCyrene(SimLogs logs, QuorumWal log) throws IOException {
    LogStore store = logs.store(ATHENS, log);
    logs.settle();
    logs.stop(CYRENE);
    logs.settle();
    logs.limitLinks(CYRENE, Long.MAX_VALUE); // nothing queues for a node that is down
    for (int i = 0; i < RECORDS; i++) {
      logs.cluster.await(store.putAsync(Bytes.utf8("key" + i), Bytes.utf8(VALUE)));
    }
    logs.settle();
    logs.limitLinks(CYRENE, BYTES_PER_SECOND);
    return store;
  }

  private void requireCarriedOnce() {
    assertTrue(carriedBytes < 1.3 * RECORDS * VALUE.length(), "carriedBytes=" + carriedBytes);
  }

  @ParameterizedTest
  @CsvSource({"cyrene, false", "cyrene, true", "byzantium, false", "byzantium, true"})
  void shouldEndAFailoverThatTakesManyTimeouts(String name, boolean snapshot) throws Exception {
    try (SimLogs logs = open()) {
      LogStore store = fillWithoutCyrene(logs, logs.lead(ATHENS));
      if (snapshot) {
        store.snapshot();
        logs.settle();
      }
      logs.stop(ATHENS);
      logs.node(CYRENE).start();
      carriedBytes = 0;
      NodeId leader = name.equals(CYRENE.name()) ? CYRENE : BYZANTIUM;
      QuorumWal log = logs.lead(leader);
      assertEquals(RECORDS, logs.store(leader, log).scan(Bytes.EMPTY, Bytes.EMPTY, 1000).size());
      requireCarriedOnce();
    }
  }

  /** The negative control: a start ends when its progress does. */
  @Test
  void shouldGiveUpWhenTheOnlyHolderStops() throws Exception {
    try (SimLogs logs = open()) {
      fillWithoutCyrene(logs, logs.lead(ATHENS));
      logs.stop(ATHENS);
      logs.node(CYRENE).start();
      CompletableFuture<QuorumWal> start = logs.start(CYRENE);
      logs.settle();
      logs.stop(BYZANTIUM);
      logs.awaitFailure(TooFewReplicasException.class, start);
      assertTrue(logs.replica(CYRENE).log().appendedLsn() > RECORDS / 4, "it keeps what it got");
    }
  }

  /** Puts a value of that size and takes a snapshot, four times a second. */
  private static void keepSnapshotting(SimLogs logs, LogStore store, int valueBytes, int rounds)
      throws Exception {
    for (int i = 0; i < rounds; i++) {
      logs.cluster.await(store.putAsync(Bytes.utf8("other"), Bytes.of(new byte[valueBytes])));
      store.snapshot();
      logs.cluster.runFor(Duration.ofMillis(250));
    }
  }

  @Test
  void shouldCatchUpThoughSnapshotsComeFasterThanOneCanBeSent() throws Exception {
    try (SimLogs logs = open()) {
      QuorumWal log = logs.lead(ATHENS);
      LogStore store = fillWithoutCyrene(logs, log);
      store.snapshot();
      logs.node(CYRENE).start();
      keepSnapshotting(logs, store, 100, 24);
      assertEquals(log.durableLsn(), logs.replica(CYRENE).log().durableLsn());
      assertEquals(log.durableLsn() + 1, log.firstLsn(), "nothing is kept for it any more");
    }
  }

  @Test
  void shouldNeitherKeepNorSendAnythingForAFollowerThatStaysDown() throws Exception {
    try (SimLogs logs = open()) {
      QuorumWal log = logs.lead(ATHENS);
      LogStore store = fillWithoutCyrene(logs, log);
      keepSnapshotting(logs, store, 100, 8);
      Set<Class<?>> sent = new HashSet<>();
      logs.cluster
          .network()
          .hook(envelope -> {
            if (envelope.to().equals(CYRENE)) {
              sent.add(envelope.message().getClass());
            }
            return MessageHook.Fate.TRAVELS;
          });

      keepSnapshotting(logs, store, 100, 8);

      assertEquals(Set.of(LogRequest.Describe.class), sent);
      assertEquals(log.durableLsn() + 1, log.firstLsn());
    }
  }

  @Test
  void shouldReportAFollowerThatAnswersButGetsNoFurther() {
    try (SimLogs logs = SimLogs.of(3)) {
      QuorumWal log = logs.lead(ATHENS);
      logs.putAll(log, "a");
      logs.cluster.runFor(SimLogs.TIMEOUT.multipliedBy(2));
      assertEquals("", SimLogs.problem(log, CYRENE), "an idle follower is sound");
      logs.cluster
          .network()
          .hook(envelope ->
              envelope.to().equals(CYRENE)
                      && envelope.message() instanceof LogRequest.Addressed addressed
                      && addressed.request() instanceof LogRequest.Append append
                      && !append.records().payloads().isEmpty()
                  ? MessageHook.Fate.VANISHES
                  : MessageHook.Fate.TRAVELS);

      logs.putAll(log, "b");
      logs.cluster.runFor(SimLogs.TIMEOUT.multipliedBy(2));

      SimLogs.assertSays("no record after lsn=1 has reached SYNCED", SimLogs.problem(log, CYRENE));
    }
  }

  @ParameterizedTest
  @CsvSource({"1024, 64", "16, 4096", "1, 10382"})
  void shouldRefuseAThreadThatCanNotWaitOnlyWhenItsPayloadFillsTheBuffer(int bytes, int records) {
    LogOptions small = OPTIONS.withBytes(64 << 10, 64 << 10, 64 << 10, 64 << 10);
    try (SimLogs logs = new SimLogs(SimLogs.Setup.of(Quorum.majority(3)).withOptions(small))) {
      QuorumWal log = logs.lead(ATHENS);
      logs.stop(BYZANTIUM, CYRENE);

      assertThrows(
          TooFewReplicasException.class,
          () -> {
            while (true) {
              log.append(ByteBuffer.allocate(bytes));
            }
          });

      assertEquals(records, log.appendedLsn());
    }
  }

  @Test
  void shouldStopKeepingRecordsForAFollowerThatFallsEverFurtherBehind() throws Exception {
    SimLogs.Setup setup = SimLogs.Setup.of(Quorum.majority(3)).withSnapshots();
    try (SimLogs logs = new SimLogs(setup)) {
      QuorumWal log = logs.lead(ATHENS);
      LogStore store = logs.store(ATHENS, log);
      logs.stop(CYRENE);
      keepSnapshotting(logs, store, 30_000, 4);
      logs.limitLinks(CYRENE, 10_000);
      logs.node(CYRENE).start();
      long mostKept = 0;
      for (int i = 0; i < 20; i++) {
        keepSnapshotting(logs, store, 30_000, 1);
        mostKept = Math.max(mostKept, log.appendedLsn() + 1 - log.firstLsn());
      }
      assertTrue(mostKept > 2 && mostKept < 9, "mostKept=" + mostKept); // 4 snapshots and the tail
    }
  }
}
