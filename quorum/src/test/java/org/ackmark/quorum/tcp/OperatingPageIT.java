package org.ackmark.quorum.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogCodec;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.TooFewReplicasException;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.released.LogSample;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs each procedure of OPERATING.md over TCP, with the page's own statements. */
@Timeout(120)
class OperatingPageIT {
  private static final Path SOURCE =
      Path.of("src/test/java/org/ackmark/quorum/tcp/OperatingPageIT.java");
  private static final int RECORDS = 20;

  private final List<NodeId> members =
      List.of(new NodeId(0, "athens"), new NodeId(1, "byzantium"), new NodeId(2, "cyrene"));
  private final Quorum quorum = Quorum.majority(3);
  private final LogOptions logOptions =
      LogOptions.DEFAULTS.withTimes(Duration.ofSeconds(60), Duration.ofMillis(50));
  private final LogOpener copies =
      LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(64 << 10));
  private final LocalTimer timer = new LocalTimer();
  private final List<Node> nodes = new ArrayList<>();

  @TempDir private Path folder;
  private Path secretFile;
  private Node athens;
  private Node byzantium;
  private Node cyrene;

  private final class Node {
    final NodeId self;
    final HeldPort port = new HeldPort();
    final InetSocketAddress ownAddress = port.at("127.0.0.1");
    final List<String> alerts = new CopyOnWriteArrayList<>();
    final Workers workers;
    Disk disk = emptyDisk();
    TcpNetwork openNetwork; // null while the node is stopped
    Replica openReplica;
    QuorumWal log; // null unless it leads

    Node(NodeId self) throws IOException {
      this.self = self;
      this.workers = Workers.threads(self.name());
      nodes.add(this);
    }

    void follow() throws Exception {
      TcpOptions options = TcpOptions.of("orders").withSecret(Secret.in(secretFile));
      TcpNetwork network =
          new TcpNetwork(self, options, List.of(new LogCodec()), (peer, what) -> warn(peer, what));
      Replica replica = Replica.open(disk, copies, false, workers);
      network.listen(ownAddress, (_, _) -> replica);
      openNetwork = network;
      openReplica = replica;
    }

    void lead() throws IOException {
      TcpNetwork network = openNetwork;
      Replica replica = openReplica;
      Map<NodeId, InetSocketAddress> otherAddresses = new HashMap<>();
      nodes.forEach(node -> otherAddresses.put(node.self, node.ownAddress));
      otherAddresses.remove(self);
      otherAddresses.forEach(network::reach);
      QuorumWal log =
          QuorumWal.open(
              new LogCluster(self, members, quorum, network, timer, workers, logOptions), replica);
      this.log = log;
    }

    String monitor() {
      alerts.clear();
      log.replicas()
          .forEach((node, state) -> state.problem().ifPresent(problem -> alert(node, problem)));
      return String.join("\n", alerts);
    }

    void replaceDisk() throws Exception {
      stop();
      disk = emptyDisk();
      Replica.prepareReplacement(disk, self);
      follow();
    }

    Disk backUp() throws IOException {
      Disk backup = emptyDisk();
      Backup.update(log, backup);
      return backup;
    }

    void restore(Disk backup) throws Exception {
      disk = emptyDisk();
      Replica.restore(backup, disk);
      follow();
    }

    void warn(Object peer, Object what) {
      System.out.println(self + " warns of " + peer + ": " + what);
    }

    void alert(NodeId node, String problem) {
      alerts.add(node + ": " + problem);
    }

    /** Requires so many records, and commits one more. */
    void continueAfter(long lastLsn) throws Exception {
      assertEquals(lastLsn, log.replay(1, (_, _) -> {}));
      log.commit(log.append(ByteBuffer.allocate(10)));
    }

    void stop() throws IOException {
      if (openNetwork != null) {
        try (TcpNetwork _ = openNetwork;
            Workers _ = workers;
            Replica _ = openReplica;
            QuorumWal _ = log) {
          openNetwork = null;
          log = null;
        }
      }
    }
  }

  private Disk emptyDisk() throws IOException {
    return new PosixDisk(Files.createTempDirectory(folder, "disk"));
  }

  @BeforeEach
  void createNodes() throws IOException {
    secretFile = Files.createTempFile(folder, "secret", "");
    Files.writeString(secretFile, "a secret of this test alone");
    athens = new Node(members.get(0));
    byzantium = new Node(members.get(1));
    cyrene = new Node(members.get(2));
  }

  @AfterEach
  void release() throws IOException {
    try (timer) {
      stopAll();
      for (Node node : nodes) {
        node.port.close();
      }
    }
  }

  private void stopAll() throws IOException {
    for (Node node : nodes) {
      if (node.log != null) {
        node.stop();
      }
    }
    for (Node node : nodes) {
      node.stop();
    }
  }

  private void startAndWrite() throws Exception {
    for (Node node : nodes) {
      node.follow();
    }
    athens.lead();
    for (int lsn = 0; lsn < RECORDS; lsn++) {
      athens.continueAfter(lsn);
    }
    await(() -> athens.monitor().isEmpty());
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      Thread.sleep(5);
    }
  }

  private void restoreAllFrom(Disk backup) throws Exception {
    stopAll();
    for (Node node : nodes) {
      node.restore(backup);
    }
    cyrene.lead();
  }

  @Test
  void shouldFailOverAndReportTheLostLeader() throws Exception {
    startAndWrite();
    athens.stop();
    byzantium.lead();
    byzantium.continueAfter(RECORDS);
    assertTrue(byzantium.monitor().startsWith("athens: no answer"), byzantium.monitor());
  }

  @Test
  void shouldReplaceTheLeadersDiskAndThenAnother() throws Exception {
    startAndWrite();
    athens.stop();
    byzantium.lead();
    athens.replaceDisk();
    await(() -> byzantium.monitor().isEmpty());
    cyrene.replaceDisk();
    byzantium.continueAfter(RECORDS);
    await(() -> cyrene.openReplica.state().durableLsn() > RECORDS && byzantium.monitor().isEmpty());
    byzantium.stop();
    cyrene.lead();
    cyrene.continueAfter(RECORDS + 1);
  }

  @Test
  void shouldRestoreFromTheRunningLeaderAfterTwoDisksAreLost() throws Exception {
    startAndWrite();
    byzantium.stop();
    cyrene.replaceDisk();
    byzantium.replaceDisk();
    await(() -> athens.monitor().contains("Replica.restore"));
    restoreAllFrom(athens.backUp());
    cyrene.continueAfter(RECORDS);
  }

  @Test
  void shouldRestoreFromTheDirectoryThatTheErrorNames() throws Exception {
    startAndWrite();
    await(() -> byzantium.openReplica.state().durableLsn() == RECORDS);
    stopAll();
    byzantium.follow();
    athens.replaceDisk();
    cyrene.replaceDisk();
    String error = assertThrows(TooFewReplicasException.class, byzantium::lead).getMessage();
    assertTrue(error.contains("Replica.restore") && error.endsWith("that of byzantium"), error);
    restoreAllFrom(byzantium.disk);
    cyrene.continueAfter(RECORDS);
  }

  @Test
  void shouldUpgradeStoppedNodes() throws Exception {
    for (Node node : nodes) {
      LogSample.unpack("replicas", node.self.name() + "/", node.disk);
      node.follow();
    }
    athens.lead();
    athens.continueAfter(70);
  }

  @Test
  void shouldRunEveryBlockOfThePageAsItIsWritten() throws IOException {
    String page = Files.readString(Path.of("OPERATING.md"));
    assertEquals(List.of(), blocksNotRun(page));
    assertEquals(
        1, blocksNotRun(page.replace("Replica.restore(backup, disk)", "restore()")).size());
  }

  private static List<String> blocksNotRun(String page) throws IOException {
    String source = bare(Files.readString(SOURCE));
    return Pattern.compile("(?s)```java(.*?)```")
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .filter(code -> !source.contains(bare(code)))
        .toList();
  }

  private static String bare(String code) {
    return code.replaceAll("//.*|\\s", "");
  }
}
