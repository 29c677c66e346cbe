package org.ackmark.quorum.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.Versioned;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that go, come back, and are opened wrongly. */
@Execution(ExecutionMode.CONCURRENT) // they mostly wait, for elections and timeouts
class ReplicaIT {
  private static final Bytes A = Bytes.utf8("a");

  @TempDir Path directory;

  private static Bytes key(int number) {
    return Bytes.utf8(String.format(Locale.ROOT, "key%04d", number));
  }

  private static void write(RatisStore store, int from, int to) throws Exception {
    write(store, from, to, "");
  }

  private static void write(RatisStore store, int from, int to, String padding) throws Exception {
    List<CompletableFuture<Boolean>> writes = new ArrayList<>();
    for (int i = from; i < to; i++) {
      writes.add(store.putAsync(key(i % 100), Bytes.utf8(i + padding)).toCompletableFuture());
    }
    for (CompletableFuture<Boolean> write : writes) {
      assertTrue(write.get());
    }
  }

  private static RaftLog log(RatisReplica replica) {
    return replica.division().getRaftLog();
  }

  private static List<Entry> all(RatisReplica replica) {
    return replica.state().scan(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldGoOnFromItsSnapshotAndItsLogWhenItRestarts(int n) throws Exception {
    try (Replicas replicas = Replicas.start(directory, n, Replicas.SMALL.withLog(4 << 20, 150));
        RatisStore store = replicas.store()) {
      write(store, 0, 200);
      Replicas.await(
          "a snapshot of each", () -> replicas.up().stream().allMatch(r -> r.snapshotIndex() > 0));
      write(store, 200, 250);
      assertTrue(store.putIfNewer(A, Bytes.utf8("versioned"), 7));
      List<Entry> before = store.scan(Bytes.EMPTY, Bytes.EMPTY, 1000);
      assertEquals(101, before.size());
      replicas.stopAll();
      for (int i = 0; i < n; i++) {
        replicas.open(i);
        long loaded = replicas.get(i).snapshotIndex();
        assertTrue(loaded > 100, "vacuous: no snapshot was loaded: " + loaded);
      }
      assertEquals(before, store.scan(Bytes.EMPTY, Bytes.EMPTY, 1000));
    }
  }

  @Test
  void shouldGetASnapshotWhenTheOthersHaveCleanedTheLogThatItMissed() throws Exception {
    try (Replicas replicas = Replicas.start(directory, 3, Replicas.SMALL.withLog(4 << 20, 150));
        RatisStore store = replicas.store()) {
      write(store, 0, 10);
      int away = (replicas.leader() + 1) % 3;
      replicas.stop(away);
      long missed = replicas.up().stream().mapToLong(r -> log(r).getNextIndex()).max().getAsLong();
      write(store, 10, 400, "x".repeat(30 << 10)); // a segment has 4 MiB, and only whole ones go
      Replicas.await(
          "cleaned logs",
          () -> replicas.up().stream().allMatch(r -> log(r).getStartIndex() > missed));
      replicas.open(away);
      RatisReplica back = replicas.get(away);
      RatisReplica leader = replicas.get(replicas.leader());
      Replicas.await("it to catch up", () -> all(back).equals(all(leader)));
      assertNull(log(back).getTermIndex(missed), "it got the entries it missed");
      assertEquals(100, all(back).size());
      write(store, 400, 410);
      Replicas.await("it to follow", () -> all(back).equals(all(leader)));
    }
  }

  @Test
  void shouldServeWhileAFollowerIsDownAndFailWithinTheTimeoutWhileAMajorityIs() throws Exception {
    // After a failure the store connects anew, and has a quarter of this for each attempt.
    Duration timeout = Duration.ofSeconds(4);
    try (Replicas replicas = Replicas.start(directory, 3, Replicas.SMALL);
        RatisStore store = replicas.store(RatisReads.LINEARIZABLE, timeout);
        RatisStore stale = replicas.store(RatisReads.DEFAULT, timeout)) {
      int leader = replicas.leader();
      replicas.stop((leader + 1) % 3);
      try (RatisStore longTimeout = replicas.store()) {
        longTimeout.put(A, Bytes.utf8("1"));
        assertEquals(Optional.of(Bytes.utf8("1")), longTimeout.get(A));
      }
      replicas.stop((leader + 2) % 3);
      assertAllFailInTime(
          () -> store.put(A, Bytes.utf8("2")), () -> stale.write(Batch.delete(key(1))));
      // Only now has the leader stepped down. Until then Ratis may answer a read by itself.
      assertAllFailInTime(() -> store.read(A));
      replicas.open((leader + 1) % 3);
      replicas.leader();
      Replicas.await("the store to serve again", () -> succeeds(store));
      try (RatisStore longTimeout = replicas.store()) {
        Bytes found = longTimeout.get(A).orElseThrow();
        assertTrue(List.of(Bytes.utf8("1"), Bytes.utf8("2")).contains(found), "indeterminate");
      }
    }
  }

  private interface Call {
    void run() throws Exception;
  }

  /** Far longer than the timeout, because a busy machine may stand still; a hang lasts for ever. */
  private static void assertAllFailInTime(Call... calls) throws Exception {
    List<FutureTask<IOException>> failures = new ArrayList<>();
    for (Call call : calls) {
      failures.add(new FutureTask<>(() -> assertThrows(IOException.class, call::run)));
      Thread.ofPlatform().daemon().start(failures.getLast());
    }
    for (FutureTask<IOException> failure : failures) {
      failure.get(40, TimeUnit.SECONDS);
    }
  }

  private static boolean succeeds(RatisStore store) {
    try {
      store.put(key(0), Bytes.EMPTY);
      return true;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** As it does when its state machine throws, and after a pause that it takes for too long. */
  @Test
  void shouldReportThatRatisHasClosedIt() throws Exception {
    try (Replicas replicas = Replicas.start(directory, 1, Replicas.SMALL)) {
      RatisReplica replica = replicas.get(0);
      replicas.leader();
      assertEquals(Optional.empty(), replica.failure());
      replica.division().close();
      assertTrue(replica.failure().orElseThrow().getMessage().contains("Ratis has closed"));
      replica.close();
      assertEquals(Optional.empty(), replica.failure());
    }
  }

  @Test
  void shouldNotEndAReplicaThatWasPausedForLong() {
    var properties =
        Settings.server(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
            directory,
            RatisOptions.DEFAULTS);
    assertTrue(RaftServerConfigKeys.closeThreshold(properties).toLong(TimeUnit.DAYS) > 365);
  }

  /** A directory stands where the digest would be written. */
  @Test
  void shouldFailASnapshotInAWayThatRatisSurvives() throws Exception {
    Path snapshot = Files.writeString(directory.resolve("snapshot"), "state");
    Files.createDirectories(directory.resolve("snapshot.md5.tmp"));
    assertThrows(IOException.class, () -> StoreMachine.savedDigest(snapshot));
  }

  /** Its neighbour on the same connection is answered as if nothing were. */
  @Test
  void shouldSayWhyAScanIsTooLongAndAnswerTheNextRequest() throws Exception {
    try (Replicas replicas = Replicas.start(directory, 1, Replicas.SMALL);
        RatisStore store = replicas.store()) {
      Bytes large = Bytes.of(new byte[RatisStore.MAX_RECORD_BYTES - 100]);
      int tooMany = RatisStore.MAX_SCAN_BYTES / RatisStore.MAX_RECORD_BYTES + 1;
      for (int i = 0; i < tooMany; i++) {
        store.put(key(i), large);
      }
      CompletableFuture<Versioned> neighbour = store.readAsync(key(0)).toCompletableFuture();
      IOException refusal =
          assertThrows(IOException.class, () -> store.scan(Bytes.EMPTY, Bytes.EMPTY, tooMany));
      assertTrue(refusal.getMessage().contains("exceeds 33554432"), refusal::getMessage);
      assertEquals(Optional.of(large), neighbour.get().value());
      assertEquals(tooMany - 1, store.scan(Bytes.EMPTY, Bytes.EMPTY, tooMany - 1).size());
    }
  }

  /** A request that was sent may have taken effect, so it is not repeated. */
  @Test
  void shouldRepeatARequestOnlyIfItWasNeverSent() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Clients.Call refusedAtFirst =
        (_, message) -> {
          if (calls.incrementAndGet() > 1) {
            message.getContent(); // as Ratis does to send it
          }
          return CompletableFuture.failedFuture(new IOException("call " + calls));
        };
    RatisGroup group = RatisGroup.onThisMachine("nobody", 1);
    try (Clients clients = new Clients(group, Duration.ofSeconds(20))) {
      CompletableFuture<?> sent = clients.send(refusedAtFirst, RatisCodec.read(A));
      Throwable failure = assertThrows(ExecutionException.class, sent::get).getCause();
      assertEquals("call 2", failure.getMessage());
    }
  }

  @Test
  void shouldRefuseWhatCanNotBeOpened() throws Exception {
    RatisGroup group = RatisGroup.onThisMachine("one", 1);
    Path own = directory.resolve("own");
    RatisReplica open = RatisReplica.open(group, 0, own, Replicas.SMALL);
    try (open) {
      assertThrows(IllegalArgumentException.class, () -> open(group, 1, directory.resolve("x")));
      IOException taken =
          assertThrows(IOException.class, () -> open(group, 0, directory.resolve("y")));
      assertFalse(taken.getMessage().endsWith("Grpc server"), taken::getMessage);
      RatisGroup elsewhere = RatisGroup.onThisMachine("one", 1);
      assertThrows(IOException.class, () -> open(elsewhere, 0, own), "directory in use");
    }
    RatisGroup other = RatisGroup.onThisMachine("other", 1);
    IOException another = assertThrows(IOException.class, () -> open(other, 0, own));
    assertTrue(another.getMessage().contains("a Ratis group other than"), another.getMessage());
    Path file = Files.writeString(directory.resolve("file"), "");
    assertThrows(IOException.class, () -> open(other, 0, file));
    RatisReplica.open(group, 0, own, Replicas.SMALL).close();
  }

  private static void open(RatisGroup group, int index, Path directory) throws IOException {
    RatisReplica.open(group, index, directory, Replicas.SMALL).close();
  }

  @Test
  void shouldStayOnTheLoopbackUnlessTheNetworkIsTrusted() {
    InetSocketAddress documentation = new InetSocketAddress("192.0.2.1", 9999);
    RatisGroup outside = new RatisGroup("outside", List.of(documentation));
    assertThrows(IllegalArgumentException.class, () -> open(outside, 0, directory.resolve("a")));
    RatisOptions trusting = Replicas.SMALL.onTrustedNetwork();
    // It is tried, and there is no such interface here.
    assertThrows(
        IOException.class,
        () -> RatisReplica.open(outside, 0, directory.resolve("b"), trusting).close());
  }

  @Test
  void shouldRefuseGroupsAndTimesThatCanNotBe() {
    for (List<String> wrong :
        List.of(
            List.<String>of(),
            List.of("localhost"),
            List.of("localhost:0"),
            List.of("localhost:99999"),
            List.of("localhost:1", "localhost:1"))) {
      assertThrows(IllegalArgumentException.class, () -> RatisGroup.of("g", wrong), "" + wrong);
    }
    RatisGroup one = RatisGroup.of("g", List.of("localhost:1"));
    for (Duration wrong : List.of(Duration.ZERO, Duration.ofSeconds(31))) {
      assertThrows(
          IllegalArgumentException.class, () -> new RatisStore(one, RatisReads.DEFAULT, wrong));
    }
  }
}
