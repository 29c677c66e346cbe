package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.register.RegisterReplica;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * The configuration for opening a replica: its role in the protocol and its log options. Immutable.
 *
 * @param level whether a register replica acknowledges a write once it is received, written or
 *     synced. A log replica gets this level from its leader with each request instead
 * @param snapshots whether the replicated log backs a key-value store, which takes snapshots
 * @param ratis the options for an Apache Ratis replica, which uses them instead of the other
 *     options; null for any other kind of replica
 */
public record ReplicaConfig(
    Role role, WalOptions options, Level level, boolean snapshots, RatisGroupConfig ratis) {

  public enum Role {
    FOLLOWER,
    REGISTERS,
    RATIS
  }

  /** Creates a part for a log or for registers. */
  public ReplicaConfig(Role role, WalOptions options, Level level, boolean snapshots) {
    this(role, options, level, snapshots, null);
  }

  /**
   * Opens the replica, and recovers it if there are files.
   *
   * @param disk disk of the directory; Ratis does not use it, because it opens its own files
   */
  public RunningReplica open(NodeId node, Path folder, Disk disk) throws IOException {
    List<Wal> logs = new ArrayList<>(1);
    LogOpener opener = counting(LogOpener.of(options), logs);
    return switch (role) {
      case FOLLOWER -> {
        Workers workers = Workers.threads(node.name());
        try {
          Replica replica = Replica.open(disk, opener, snapshots, workers);
          yield new RunningReplica(
              replica.inBursts(), () -> counters(logs), logs, List.of(replica, workers));
        } catch (IOException | RuntimeException e) {
          workers.close();
          throw e;
        }
      }
      case REGISTERS -> {
        LogStore copy = LogStore.open(disk, opener, StoreOptions.MANUAL.withLevel(level));
        Service service = new StampService(new RegisterReplica(copy));
        yield new RunningReplica(service, () -> counters(logs), logs, List.of(copy));
      }
      case RATIS -> RatisGroupConfig.running(ratis.start(node, folder));
    };
  }

  public static WalCounters counters(List<Wal> logs) {
    return logs.stream().map(Wal::counters).reduce(WalCounters.NONE, WalCounters::plus);
  }

  /** Returns an opener that adds each opened log to a list, so that their counters can be read. */
  public static LogOpener counting(LogOpener opener, List<Wal> logs) {
    return (disk, knownDurableLsn) -> {
      Wal log = opener.open(disk, knownDurableLsn);
      logs.add(log);
      return log;
    };
  }

  /**
   * Adds the time to each answer if the request asks for it. As thread-safe as the service below,
   * which must answer as soon as it has carried out a request.
   */
  private record StampService(Service service) implements Service {
    @Override
    public void handle(NodeId from, Message request, Replier replier) {
      if (request instanceof StampMessage.Ask(Message asked)) {
        service.handle(
            from, asked, reply -> replier.reply(new StampMessage.Answer(reply, System.nanoTime())));
      } else {
        service.handle(from, request, replier);
      }
    }

    @Override
    public void caughtUp() {
      service.caughtUp();
    }
  }
}
