package org.ackmark.quorum.released;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.LogOpener;

/**
 * The replicated log that a released version wrote, and what is in it: three replicas that had two
 * leaders, the first of which was away during the second's term. {@link #main} wrote it with the
 * classes of the release, as {@code src/test/resources/released/README.md} of the log says.
 */
final class ReplicaSample {
  static final List<NodeId> NODES =
      List.of(new NodeId(0, "athens"), new NodeId(1, "byzantium"), new NodeId(2, "cyrene"));

  /** The last record of the first leader. */
  static final long FIRST_TERM_LSN = 40;

  /** The last record of all. */
  static final long LAST_LSN = 70;

  /** What somebody does with the log of a leader. */
  @FunctionalInterface
  interface Use {
    /** Uses it while its followers run. */
    void accept(Wal log) throws Exception;
  }

  private static final LogOptions LONG_TIMEOUT =
      LogOptions.DEFAULTS.withTimes(Duration.ofMinutes(1), LogOptions.DEFAULTS.retry());

  private ReplicaSample() {}

  /** The bytes of a record, which follow from its LSN. */
  static byte[] record(long lsn) {
    byte[] record = new byte[1 + (int) (lsn * 97 % 500)];
    for (int i = 0; i < record.length; i++) {
      record[i] = (byte) (lsn + 7L * i);
    }
    return record;
  }

  /** Writes the sample into the directory that the argument names. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    Map<NodeId, Disk> disks = new HashMap<>();
    for (NodeId node : NODES) {
      disks.put(node, new PosixDisk(directory.resolve(node.name())));
    }
    lead(disks, Variant.GROUP, NODES, log -> append(log, FIRST_TERM_LSN));
    lead(disks, Variant.GROUP, NODES.subList(1, 3), log -> append(log, LAST_LSN));
  }

  static void append(Wal log, long lastLsn) throws IOException, InterruptedException {
    while (log.appendedLsn() < lastLsn) {
      log.append(ByteBuffer.wrap(record(log.appendedLsn() + 1)));
    }
    log.commit(lastLsn);
  }

  /** Opens the replicas on these nodes, the first of which leads; the others are away. */
  static void lead(Map<NodeId, Disk> disks, Variant variant, List<NodeId> nodes, Use use)
      throws Exception {
    LogOpener copies = LogOpener.of(WalOptions.of(variant).withSegmentBytes(16 << 10));
    Deque<AutoCloseable> open = new ArrayDeque<>();
    try (LocalNetwork network = new LocalNetwork();
        LocalTimer timer = new LocalTimer()) {
      for (NodeId node : nodes.subList(1, nodes.size())) {
        Workers workers = Workers.threads(node.name());
        open.push(workers);
        Replica replica = Replica.open(disks.get(node), copies, false, workers);
        open.push(replica);
        network.join(node, replica);
      }
      NodeId leader = nodes.getFirst();
      LogCluster cluster =
          new LogCluster(
              leader,
              NODES,
              Quorum.majority(3),
              network,
              timer,
              Workers.threads(leader.name()),
              LONG_TIMEOUT);
      LogOpener opener = QuorumWal.opener(cluster, copies, false, own -> network.join(leader, own));
      try (Wal log = opener.open(disks.get(leader), 0)) {
        use.accept(log);
      } finally {
        while (!open.isEmpty()) {
          open.pop().close();
        }
      }
    }
  }
}
