package org.ackmark.quorum.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.store.Bytes;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What an acknowledgement of one copy is worth under each setting: its syncs are held, so it is
 * seen whether the acknowledgement waits for them, and what becomes of it when they fail. One
 * replica is enough, since it is its own majority.
 */
@Execution(ExecutionMode.CONCURRENT) // they mostly wait, for elections and timeouts
class FlushIT {
  @TempDir Path directory;

  private Replicas replicas;
  private RatisStore store;
  private HeldForces held;

  private void open(RatisSync sync) throws Exception {
    open(sync, Duration.ofSeconds(30));
  }

  /** The log has no entries but those of the test. */
  private void open(RatisSync sync, Duration timeout) throws Exception {
    replicas = Replicas.start(directory, 1, Replicas.SMALL.withSync(sync).withoutNotes());
    store = replicas.store(RatisReads.DEFAULT, timeout);
    replicas.leader();
    try (RatisStore longTimeout = replicas.store()) { // a process's first request takes long
      longTimeout.put(Bytes.utf8("first"), Bytes.EMPTY);
    }
    held = HeldForces.in(replicas.get(0));
  }

  @AfterEach
  void close() throws IOException {
    held.fail(false);
    held.releaseAll();
    store.close();
    replicas.close();
  }

  private CompletableFuture<Boolean> put(String key) {
    return store.putAsync(Bytes.utf8(key), Bytes.EMPTY).toCompletableFuture();
  }

  private void awaitBegun(int forces) {
    Replicas.await(forces + " syncs", () -> held.begun() >= forces);
  }

  @Test
  void shouldNotAcknowledgeBeforeTheSyncWhenForced() throws Exception {
    open(RatisSync.FORCED);
    CompletableFuture<Boolean> a = put("a");
    awaitBegun(1);
    TimeUnit.MILLISECONDS.sleep(500); // a false acknowledgement takes milliseconds
    assertFalse(a.isDone());
    held.releaseAll();
    assertTrue(a.get());
  }

  /** Their number is not asserted under load: a busy machine may send one after the other. */
  @Test
  void shouldShareASyncAmongThoseThatWaitedForTheLastWhenForced() throws Exception {
    open(RatisSync.FORCED);
    RaftLog log = replicas.get(0).division().getRaftLog();
    List<CompletableFuture<Boolean>> puts = new ArrayList<>(List.of(put("a")));
    awaitBegun(1);
    long next = log.getNextIndex();
    for (int i = 0; i < 20; i++) {
      puts.add(put("b" + i));
    }
    Replicas.await("the others to wait", () -> log.getNextIndex() == next + 20);
    held.releaseAll();
    for (CompletableFuture<Boolean> each : puts) {
      assertTrue(each.get());
    }
    assertTrue(held.begun() <= 3, "syncs=" + held.begun()); // the last one may just miss the others
  }

  @Test
  void shouldFailForGoodAfterAFailedSyncWhenForced() throws Exception {
    open(RatisSync.FORCED, Duration.ofSeconds(3));
    held.fail(true);
    held.releaseAll();
    assertThrows(ExecutionException.class, () -> put("a").get());
    Replicas.await("the sync to fail", () -> held.ended() > 0); // or its caller has given up
    held.fail(false); // the device is well again, as after a write-back error
    assertThrows(ExecutionException.class, () -> put("b").get());
    Replicas.await("the failure", () -> replicas.get(0).failure().isPresent());
  }

  /** The finding: the sync that acknowledges it began before it was written. */
  @Test
  void shouldAcknowledgeWhatWasWrittenAfterTheSyncBeganWhenFlushedAsynchronously()
      throws Exception {
    open(RatisSync.ASYNC_FLUSH);
    CompletableFuture<Boolean> a = put("a");
    awaitBegun(1);
    int before = held.writes();
    CompletableFuture<Boolean> b = put("b");
    Replicas.await("b to be written", () -> held.writes() > before);
    assertFalse(a.isDone() || b.isDone());
    held.release(1); // the one that began before b was written
    assertTrue(a.get());
    assertTrue(b.get());
    assertEquals(1, held.ended(), "b was acknowledged, and no sync that began after it has ended");
  }

  /** The finding: nobody hears of the failure, and what comes after it is acknowledged too. */
  @Test
  void shouldAcknowledgeThoughTheSyncFailedWhenFlushedAsynchronously() throws Exception {
    open(RatisSync.ASYNC_FLUSH);
    held.fail(true);
    held.releaseAll();
    assertTrue(put("a").get());
    assertTrue(put("b").get());
    assertTrue(held.ended() >= 1, "vacuous: no sync has failed");
    assertEquals(Optional.empty(), replicas.get(0).failure());
  }

  @Test
  void shouldAcknowledgeWhileTheSyncIsHeldWhenUnsafe() throws Exception {
    open(RatisSync.UNSAFE_FLUSH);
    assertTrue(put("a").get());
    assertTrue(put("b").get());
    awaitBegun(1);
    assertEquals(0, held.ended());
  }
}
