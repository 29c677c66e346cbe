package org.ackmark.quorum.log;

import java.util.List;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.Level;

/**
 * The configuration of a replicated log's leader: cluster members, quorum, network, timer, threads
 * and options.
 *
 * @param self the leader's own node
 * @param members all replicas, including {@code self}. Each replica has a unique node number, which
 *     is included in the terms that it starts as leader. The members must be the same for every
 *     leader of this log
 * @param quorum the number of members N, the write quorum W, and the acknowledgement level
 * @param workers the worker threads, which are closed with the log
 */
public record LogCluster(
    NodeId self,
    List<NodeId> members,
    Quorum quorum,
    Network network,
    Timer timer,
    Workers workers,
    LogOptions options) {

  /** Checks that the numbers are distinct and match the quorum. */
  public LogCluster {
    members = List.copyOf(members);
    boolean distinct = members.stream().map(NodeId::number).distinct().count() == members.size();
    if (!distinct || !members.contains(self) || members.size() != quorum.n()) {
      throw new IllegalArgumentException(
          "self=" + self + " members=" + numbered(members) + " n=" + quorum.n());
    }
  }

  /**
   * The maximum number of bytes of records in one message, unless it holds a single record. Lower
   * than the option if the network carries less: together with its length, a record of one byte
   * takes five.
   */
  int batchBytes() {
    return Math.min(options.batchBytes(), network.mostPayloadBytes() / 8);
  }

  private static List<String> numbered(List<NodeId> members) {
    return members.stream().map(node -> node.number() + ":" + node).toList();
  }

  long timeoutNs() {
    return options.timeout().toNanos();
  }

  /**
   * How many timeouts a sync of the whole log may take. A log that acknowledges before it syncs may
   * have hundreds of MiB to write, and a slow disk looks like a frozen one until it has finished.
   */
  int timeoutsPerSync() {
    return quorum.level() == Level.SYNCED ? 1 : 24;
  }

  List<NodeId> others() {
    return members.stream().filter(node -> !node.equals(self)).toList();
  }

  void send(NodeId to, LogRequest request, Network.ReplyListener answered) {
    network.send(self, to, request, answered);
  }

  /** Runs the task once, after the time in {@link LogOptions#retry}. */
  Timer.Pending runLater(Runnable task) {
    return timer.schedule(options.retry().toNanos(), task);
  }
}
