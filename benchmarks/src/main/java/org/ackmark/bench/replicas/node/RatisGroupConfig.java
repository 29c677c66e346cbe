package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.ratis.RatisCounters;
import org.ackmark.quorum.ratis.RatisGroup;
import org.ackmark.quorum.ratis.RatisOptions;
import org.ackmark.quorum.ratis.RatisReplica;
import org.ackmark.quorum.ratis.RatisSync;
import org.ackmark.wal.WalCounters;

/**
 * The options that all replicas of one Apache Ratis group must share. Immutable.
 *
 * <p>Two settings are fixed. First, the replicas always use gRPC over loopback, because Ratis has
 * no in-process transport. Second, Ratis does not write its commit index to the log, because the
 * extra log entries would cost syncs without making writes safer.
 *
 * @param addresses the addresses of all replicas as host:port, ordered by replica number
 */
public record RatisGroupConfig(RatisSync sync, String group, List<String> addresses) {
  /**
   * This is long, because replicas that share a disk may all wait for one sync without losing the
   * leader.
   */
  private static final Duration ELECTION = Duration.ofSeconds(1);

  /** Answers nothing, because Ratis has its own server. */
  private static final Service ASKED_ELSEWHERE = (_, _, _) -> {};

  public RatisGroupConfig {
    addresses = List.copyOf(addresses);
  }

  /** Returns the options for a new group with this many replicas on this machine. */
  public static RatisGroupConfig onLoopback(int replicas, RatisSync sync) throws IOException {
    RatisGroup group = RatisGroup.onThisMachine("ackmark-" + UUID.randomUUID(), replicas);
    List<String> addresses =
        group.addresses().stream()
            .map(each -> each.getHostString() + ":" + each.getPort())
            .toList();
    return new RatisGroupConfig(sync, group.name(), addresses);
  }

  /** Starts the replica with that number, and recovers it if there are files in the directory. */
  public RatisReplica start(NodeId node, Path folder) throws IOException {
    RatisOptions options =
        RatisOptions.DEFAULTS.withSync(sync).withElection(ELECTION).withoutNotes();
    return RatisReplica.open(RatisGroup.of(group, addresses), node.number(), folder, options);
  }

  /** Returns a wrapper that exposes the replica's counters and closes the replica. */
  public static RunningReplica running(RatisReplica replica) {
    return new RunningReplica(
        ASKED_ELSEWHERE, () -> counted(replica.counters()), List.of(), List.of(replica));
  }

  /** Ratis counts neither writes nor bytes. */
  private static WalCounters counted(RatisCounters counters) {
    return new WalCounters(counters.appended(), 0, 0, counters.flushes(), 0);
  }
}
