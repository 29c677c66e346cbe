package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What comes together is synced together, by the thread that brings it. */
class BurstReplicaTest {
  private static final History HISTORY =
      new History(List.of(new TermRun(ReplicaCrashTest.FIRST, 1)), 100);

  private SimDisk disk = new SimDisk("follower");
  private final List<Message> replies = new ArrayList<>(); // by this thread, or a test fails
  private Replica replica;
  private Service bursts;
  private boolean lostRecords;

  @BeforeEach
  void follow() throws IOException {
    follow(Variant.GROUP);
  }

  private void follow(Variant variant) throws IOException {
    LogOpener copies = LogOpener.of(WalOptions.of(variant).withSegmentBytes(64 << 10));
    replica = Replica.open(disk, copies, false, Workers.threads("test"));
    bursts = replica.inBursts();
    send(new LogRequest.Adopt(ReplicaCrashTest.FIRST, History.EMPTY));
    replies.clear();
  }

  @AfterEach
  void close() throws IOException {
    if (lostRecords) {
      assertThrows(IOException.class, replica::close);
    } else {
      replica.close();
    }
  }

  private void send(LogRequest request) {
    bursts.handle(SimLogs.ATHENS, request, replies::add);
  }

  private void append(long fromLsn, long toLsn, Level level) {
    Records records = ReplicaCrashTest.records(HISTORY, fromLsn, toLsn);
    send(new LogRequest.Append(ReplicaCrashTest.FIRST, records, level, 0));
  }

  private long syncs() {
    return replica.log().counters().syncs();
  }

  @Test
  void shouldSyncOnceForAllThatCameTogetherAndAnswerEach() {
    long before = syncs();
    append(1, 2, Level.SYNCED);
    append(3, 3, Level.SYNCED);
    append(4, 5, Level.SYNCED);
    assertEquals(List.of(), replies, "answered before it was synced");
    bursts.caughtUp();
    assertEquals(3, replies.size());
    assertEquals(1, syncs() - before);
    for (Message reply : replies) {
      assertEquals(5, ReplicaCrashTest.standing((LogReply) reply).durableLsn());
    }
    bursts.caughtUp();
    assertEquals(3, replies.size(), "answered twice");
  }

  @Test
  void shouldNotHaveThoseWaitForASyncWhoAskForLess() {
    append(1, 2, Level.SYNCED);
    append(3, 3, Level.RECEIVED);
    assertEquals(3, ReplicaCrashTest.standing((LogReply) replies.getFirst()).receivedLsn());
    assertEquals(0, ReplicaCrashTest.standing((LogReply) replies.getFirst()).durableLsn());
  }

  @Test
  void shouldAnswerWhatItHasBeforeAnotherLeaderMayCutIt() {
    append(1, 4, Level.SYNCED);
    send(new LogRequest.Prepare(ReplicaCrashTest.THIRD));
    assertEquals(4, ReplicaCrashTest.standing((LogReply) replies.getFirst()).durableLsn());
    assertInstanceOf(Promise.class, replies.getLast());
    assertEquals(2, replies.size());
  }

  /**
   * Holds the chosen operation until the result is completed; {@code begun} completes when it
   * waits.
   */
  private CompletableFuture<Void> hold(Predicate<Operation> chosen, CompletableFuture<Void> begun) {
    CompletableFuture<Void> released =
        new CompletableFuture<Void>().completeOnTimeout(null, 20, TimeUnit.SECONDS);
    disk.hook(it -> {
      if (chosen.test(it)) {
        begun.complete(null);
        released.join();
      }
    });
    return released;
  }

  @Test
  void shouldAcknowledgeWritesWhileItWritesBackEarlierOnes() throws Exception {
    replica.close();
    follow(Variant.BUFFERED);
    append(1, 2, Level.WRITTEN);
    bursts.caughtUp();
    CompletableFuture<Void> released =
        hold(it -> it.kind() == Operation.Kind.SYNC, new CompletableFuture<>());
    append(2, 2, Level.SYNCED);
    bursts.caughtUp();
    append(3, 3, Level.WRITTEN);
    bursts.caughtUp();
    assertEquals(2, replies.size());
    assertTrue(released.complete(null), "it waited for the sync");
  }

  @Test
  void shouldTakeRecordsButNoNewLeaderWhileItPublishesASnapshot() throws Exception {

    replica.close();
    disk = new SimDisk("store");
    replica =
        Replica.open(
            disk,
            LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(64 << 10)),
            true,
            Workers.threads("test"));
    bursts = replica.inBursts();
    send(new LogRequest.Adopt(ReplicaCrashTest.FIRST, History.EMPTY));
    append(1, 20, Level.SYNCED);
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> released =
        hold(it -> it.kind() == Operation.Kind.RENAME && it.name().startsWith("snapshot"), begun);
    send(
        new LogRequest.Install(
            ReplicaCrashTest.FIRST,
            History.EMPTY,
            new LogRequest.Part(20, 0, ReplicaCrashTest.snapshotOf20(), true)));
    begun.get(1, TimeUnit.MINUTES);
    append(21, 21, Level.SYNCED);
    bursts.caughtUp();
    assertEquals(21, replica.log().durableLsn());
    Thread leader =
        Thread.ofPlatform().start(() -> replica.promiseAbove(Term.NONE, SimLogs.CYRENE));
    assertFalse(leader.join(Duration.ofMillis(50)));
    assertTrue(released.complete(null), "the records waited for the snapshot");
    leader.join();
  }

  @Test
  void shouldReportAFailureInASeriesOfSyncs() throws Exception {
    lostRecords = true;
    replica.close();
    follow(Variant.SYNC);
    CompletableFuture<Message> reply = new CompletableFuture<>();
    Records records = ReplicaCrashTest.records(HISTORY, 1, 3);
    bursts.handle(
        SimLogs.ATHENS,
        new LogRequest.Append(ReplicaCrashTest.FIRST, records, Level.SYNCED, 0),
        reply::complete);
    disk.faults().failFrom(Operation.Kind.SYNC, 2);
    bursts.caughtUp();
    assertInstanceOf(Failed.class, reply.get(1, TimeUnit.MINUTES));
  }

  @Test
  void shouldNotifyEachThatItsDeviceHasFailedAndAcknowledgeNothingMore() {
    lostRecords = true;
    append(1, 1, Level.SYNCED);
    append(2, 2, Level.SYNCED);
    disk.faults().failFrom(Operation.Kind.SYNC, 1);
    bursts.caughtUp();
    assertEquals(2, replies.size());
    append(3, 3, Level.SYNCED);
    bursts.caughtUp();
    assertTrue(replies.stream().allMatch(Failed.class::isInstance), replies.toString());
    assertEquals(3, replies.size());
  }
}
