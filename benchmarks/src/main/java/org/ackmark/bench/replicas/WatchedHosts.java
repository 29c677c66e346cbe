package org.ackmark.bench.replicas;

import org.ackmark.bench.replicas.node.TimedDisk;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.ReplicaState;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.io.Disk;

/**
 * What a log on several hosts needs beyond one on this machine: it goes on without a host that
 * fails, and its disk and its links are timed for a {@link HostMeter}. Not thread-safe.
 */
final class WatchedHosts {
  private final RemoteNodes nodes;
  private final ReplyTimes network;
  private TimedDisk disk; // of the replica in this process; null until it is opened
  private QuorumWal log; // null for registers

  WatchedHosts(RemoteNodes nodes, Network network) {
    this.nodes = nodes;
    this.network = new ReplyTimes(network);
    nodes.outliveNodes();
  }

  Network network() {
    return network;
  }

  Disk timed(Disk own) {
    disk = new TimedDisk(own);
    return disk;
  }

  void started(QuorumWal started) {
    log = started;
  }

  /** The replica in this process must be open. */
  HostMeter meter() {
    return new HostMeter(nodes, network, disk::times, this::lagRecords);
  }

  private Long lagRecords(NodeId node) {
    if (log == null) {
      return null;
    }
    ReplicaState state = log.replicas().get(node);
    long reachedLsn =
        switch (log.level()) {
          case RECEIVED -> state.receivedLsn();
          case WRITTEN -> state.writtenLsn();
          case SYNCED -> state.durableLsn();
        };
    return Math.max(0, log.appendedLsn() - reachedLsn);
  }
}
