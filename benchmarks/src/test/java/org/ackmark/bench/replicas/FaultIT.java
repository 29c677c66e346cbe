package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.quorum.RecordedClients;
import org.ackmark.bench.replicas.node.Cable;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.Namespace;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.MissingWrites;
import org.ackmark.quorum.check.Outcome;
import org.ackmark.quorum.check.RegisterChecker;
import org.ackmark.quorum.check.Verdict;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas that are processes, killed, paused and cut off under load. Rounds by {@code
 * -Dquorum.faults=}, the seed by {@code -Dseed=}, a cut of so many seconds by {@code
 * -Dquorum.cut=}.
 */
@Timeout(300)
class FaultIT {
  private static final int ROUNDS = Integer.getInteger("quorum.faults", 2);
  private static final long SEED = Long.getLong("seed", 20_261_123);
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CUT = Duration.ofSeconds(Integer.getInteger("quorum.cut", 0));
  private static final int CLIENTS = 4;
  private static final int KEYS = 3;

  /** Fails and restores replicas, one at a time, while clients work. */
  private interface Strike {
    void at(NodeId victim) throws Exception;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldLoseNoAcknowledgedWriteWhileReplicasAreKilledAndPaused(boolean registers)
      throws Exception {
    try (Fleet fleet = Fleet.of(false, 0, LONG_TIMEOUT)) {
      KeyValue store = fleet.open(registers);
      SplittableRandom random = new SplittableRandom(SEED);
      History history =
          under(
              store,
              victim -> {
                if (random.nextBoolean()) {
                  killAndReturn(fleet, victim);
                } else {
                  pause(fleet, victim);
                }
              });
      requireLinearizable(history);
      requireBackInQuorum(fleet, store);
      requireNoSecret(fleet);
    }
  }

  private static History under(KeyValue store, Strike strike) throws Exception {
    System.out.println("seed=" + SEED);
    RecordedClients clients = new RecordedClients(CLIENTS, KEYS, Long.MAX_VALUE, 50, SEED);
    try (RecordedClients.Working working = clients.workOn(store)) {
      for (int round = 0; round < ROUNDS; round++) {
        TimeUnit.MILLISECONDS.sleep(200);
        strike.at(round % 2 == 0 ? Fleet.BYZANTIUM : Fleet.CYRENE);
      }
      TimeUnit.MILLISECONDS.sleep(200);
      awaitBegun(working, 200);
      return working.stop();
    }
  }

  /** Waits at most a minute, because failed clients start no more operations. */
  private static void awaitBegun(RecordedClients.Working working, long operations)
      throws InterruptedException {
    for (int i = 0; i < 6_000 && working.begun() < operations; i++) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
  }

  private static void killAndReturn(Fleet fleet, NodeId victim) throws Exception {
    fleet.own().kill(victim);
    TimeUnit.MILLISECONDS.sleep(300);
    fleet.own().start(victim);
  }

  private static void pause(Fleet fleet, NodeId victim) throws Exception {
    signal("STOP", fleet, victim);
    TimeUnit.MILLISECONDS.sleep(700);
    signal("CONT", fleet, victim);
  }

  private static void signal(String name, Fleet fleet, NodeId victim) throws Exception {
    long pid = fleet.own().process(victim).handle().pid();
    Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
    assertEquals(0, kill.waitFor());
  }

  private static void requireLinearizable(History history) {
    long acknowledged = history.operations().filter(each -> each.outcome() == Outcome.OK).count();
    assertTrue(acknowledged > 100, "acknowledged=" + acknowledged + " seed=" + SEED);
    Verdict verdict = new RegisterChecker().check(history);
    assertTrue(verdict.linearizable(), () -> "seed=" + SEED + " " + verdict.violations());
  }

  /** A write still gets two of three acknowledgements while either other replica is down. */
  private static void requireBackInQuorum(Fleet fleet, KeyValue store) throws Exception {
    for (NodeId away : fleet.nodes().elsewhere()) {
      fleet.own().kill(away);
      store.put(Bytes.utf8("without"), Bytes.utf8(away.name()));
      assertEquals(Bytes.utf8(away.name()), store.get(Bytes.utf8("without")).orElseThrow());
      fleet.own().start(away);
      fleet.nodes().ask(away, new ControlMessage.Count()); // it is back, and has opened its log
    }
  }

  /** Registers read from memory: a slow disk alone would not show. */
  @Test
  void shouldWaitForASlowReplicaWhereAllMustAnswerARead() throws Exception {
    try (Fleet fleet = Fleet.of(false, 0, LONG_TIMEOUT)) {
      KeyValue store = fleet.open(true, new Quorum(3, 3, 1, Level.SYNCED));
      store.put(Bytes.utf8("k"), Bytes.utf8("v"));
      fleet.nodes().slow(Fleet.CYRENE, TimeUnit.MILLISECONDS.toNanos(400));
      long startNs = System.nanoTime();
      assertEquals(Bytes.utf8("v"), store.get(Bytes.utf8("k")).orElseThrow());
      assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(400));
    }
  }

  @Test
  void shouldFailAWriteWithinTheTimeoutWhenTheMajorityIsGone() throws Exception {
    Fleet fleet = Fleet.of(false, 0, Duration.ofSeconds(5));
    KeyValue store = fleet.open(false);
    store.put(Bytes.utf8("k"), Bytes.utf8("before"));
    fleet.own().kill(Fleet.BYZANTIUM);
    fleet.own().kill(Fleet.CYRENE);
    IOException failure =
        assertThrows(IOException.class, () -> store.put(Bytes.utf8("k"), Bytes.utf8("after")));
    assertTrue(failure.getMessage().contains("w=2 of n=3"), failure.getMessage());
    assertThrows(IOException.class, fleet::close); // a failed store throws its failure again
  }

  /**
   * Loses the leader, and compares the other two replicas with the acknowledged writes. With a
   * write quorum of one some are missing, which shows that the check can fail.
   */
  @ParameterizedTest
  @CsvSource({"true, 2", "false, 2", "true, 1", "false, 1"})
  void shouldLoseAcknowledgedWritesOnlyWithAWriteQuorumOfOne(boolean registers, int w)
      throws Exception {
    try (Fleet fleet = Fleet.of(false, 0, Duration.ofSeconds(5))) {
      KeyValue store = fleet.open(registers, new Quorum(3, w, w, Level.SYNCED));
      History history = untilTheOthersAreKilled(fleet, store, w);
      KeyValue left = !registers && w == 1 ? fleet.followersCopy() : fleet.survivors(registers);
      Map<String, Long> found = found(left, history.keys());
      MissingWrites missing = MissingWrites.after(history, found);
      assertTrue(missing.acknowledged() > 20, "vacuous: " + missing);
      assertEquals(Map.of(), missing.strangers());
      assertEquals(w == 1, !missing.lost().isEmpty(), "w=" + w + " " + missing);
    }
  }

  private static History untilTheOthersAreKilled(Fleet fleet, KeyValue store, int w)
      throws Exception {
    RecordedClients clients = new RecordedClients(CLIENTS, KEYS, Long.MAX_VALUE, 50, SEED);
    try (RecordedClients.Working working = clients.workOn(store)) {
      awaitBegun(working, 300);
      for (NodeId other : fleet.nodes().elsewhere()) {
        fleet.own().kill(other);
      }
      TimeUnit.MILLISECONDS.sleep(300);
      if (w == 1) {
        awaitBegun(working, working.begun() + 40); // which one replica acknowledges alone
      }
      return working.stop();
    }
  }

  private static Map<String, Long> found(KeyValue store, List<String> keys) throws Exception {
    Map<String, Long> found = new HashMap<>();
    for (String key : keys) {
      store.get(Bytes.utf8(key)).ifPresent(value -> found.put(key, value.toBuffer().getLong()));
    }
    return found;
  }

  private static void requireNoSecret(Fleet fleet) throws IOException {
    int searched = searchForSecret(fleet.folder());
    assertTrue(searched > 5, "searched=" + searched);
  }

  /** Returns the number of files. The replicas still run, and may rename theirs meanwhile. */
  private static int searchForSecret(Path path) throws IOException {
    try {
      if (!Files.isDirectory(path)) {
        String text = new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
        assertFalse(text.contains("a secret of the tests"), path::toString);
        return 1;
      }
      int searched = 0;
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.toList()) {
          searched += searchForSecret(entry);
        }
      }
      return searched;
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  private static Fleet inNamespaces(long bandwidthBytesPerSecond) throws Exception {
    try {
      return Fleet.of(true, bandwidthBytesPerSecond, LONG_TIMEOUT);
    } catch (NodeException e) {
      Assumptions.abort("NETWORK NAMESPACES SKIPPED: " + e.getMessage());
      throw e;
    }
  }

  @Test
  void shouldLoseNoAcknowledgedWriteWhileReplicasAreCutOff() throws Exception {
    try (Fleet fleet = inNamespaces(0)) {
      KeyValue store = fleet.open(true);
      History history =
          under(
              store,
              victim -> {
                Namespace namespace = fleet.namespace(victim);
                new Cable(namespace).cut();
                TimeUnit.MILLISECONDS.sleep(500);
                new Cable(namespace).reconnect();
              });
      requireLinearizable(history);
      requireBackInQuorum(fleet, store);
    }
  }

  /** For a second. */
  private static ControlMessage syncs(Fleet fleet, NodeId node) {
    try {
      return fleet.nodes().ask(node, new ControlMessage.SyncAll(4096, 1_000_000_000));
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** TCP alone would retry only after a time as long as the cut, and would report no failure. */
  @Test
  void shouldNoticeACutAndAnswerSoonAfterItsEnd() throws Exception {
    try (Fleet fleet = inNamespaces(0)) {
      KeyValue store = fleet.open(true, new Quorum(3, 3, 3, Level.SYNCED)); // each must answer
      store.put(Bytes.utf8("k"), Bytes.utf8("before"));
      Namespace namespace = fleet.namespace(Fleet.CYRENE);
      CompletableFuture<ControlMessage> asked =
          CompletableFuture.supplyAsync(() -> syncs(fleet, Fleet.CYRENE));
      TimeUnit.MILLISECONDS.sleep(100);
      new Cable(namespace).cut();
      long cutNs = System.nanoTime();
      while (fleet.nodes().reachable(Fleet.CYRENE)) {
        Thread.sleep(1);
      }
      long noticedNs = System.nanoTime() - cutNs;
      TimeUnit.NANOSECONDS.sleep(Math.max(0, CUT.toNanos() - noticedNs));
      var written = store.writeAsync(Batch.put(Bytes.utf8("k"), Bytes.utf8("during")));
      new Cable(namespace).reconnect();
      long endNs = System.nanoTime();
      written.toCompletableFuture().join();
      long answeredNs = System.nanoTime();
      System.out.printf(
          "cut noticed after %d ms, the first answer %d ms after its end%n",
          TimeUnit.NANOSECONDS.toMillis(noticedNs),
          TimeUnit.NANOSECONDS.toMillis(answeredNs - endNs));
      if (CUT.compareTo(RemoteNodes.CONNECT_TIMEOUT) < 0) { // the caller's timeout
        assertInstanceOf(
            ControlMessage.Probed.class, asked.join()); // its answer was lost in the cut
      }
    }
  }

  /** A payload of that size takes at least its transmission time on the link. */
  @Test
  void shouldPredictTheCostOfABandwidthLimit() throws Exception {
    try (Fleet fleet = inNamespaces(2 << 20)) {
      fleet.open(false);
      Forecast forecast =
          new Forecaster(fleet.nodes(), fleet.nodes().network(), null, 64 << 10).forecast(2);
      // 64 KiB take 31 ms, less the time between two messages, in which the token bucket refills.
      assertTrue(forecast.networkP50Ns() > 10_000_000, forecast::toString);
      assertTrue(forecast.p99Ns() > forecast.p50Ns(), () -> "seen but once: " + forecast);
    }
  }
}
