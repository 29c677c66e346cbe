package org.ackmark.bench.replicas.etcd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.ReservedPort;
import org.ackmark.wal.WalCounters;

/**
 * A temporary local etcd cluster for benchmarks, with one process per member and a client that is
 * connected to its leader. Not thread-safe, but any thread may call {@link #acknowledged}.
 */
public final class EtcdCluster implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final List<ReservedPort> ports = new ArrayList<>();
  private final List<EtcdMember> members = new ArrayList<>();
  private EtcdMember leader; // null until it is elected
  private EtcdStore store; // likewise

  private EtcdCluster() {}

  /**
   * Starts a member in each directory. Blocks until they have elected a leader.
   *
   * @throws IOException if a member ends, or there is no leader in time; none is left running then
   */
  public static EtcdCluster start(
      EtcdProgram program, List<Path> folders, Duration timeout, Duration requestTimeout)
      throws IOException, InterruptedException {
    EtcdCluster cluster = new EtcdCluster();
    try {
      cluster.launch(program, folders);
      cluster.leader = cluster.awaitLeader(timeout);
      cluster.store = new EtcdStore(cluster.leader.address(), requestTimeout);
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (cluster) {
        throw e;
      }
    }
  }

  private void launch(EtcdProgram program, List<Path> folders) throws IOException {
    List<EtcdMember.Seat> seats = new ArrayList<>();
    for (int i = 0; i < folders.size(); i++) {
      seats.add(new EtcdMember.Seat(Names.node(i).name(), freePort(), freePort()));
    }
    for (int i = 0; i < folders.size(); i++) {
      Path folder = Files.createDirectories(folders.get(i));
      members.add(new EtcdMember(program, seats.get(i), seats, folder));
    }
  }

  private int freePort() throws IOException {
    ports.add(new ReservedPort());
    return ports.getLast().number();
  }

  /** Waits for all members, so that etcd runs as many replicas as the compared protocols. */
  private EtcdMember awaitLeader(Duration timeout) throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    while (true) {
      for (EtcdMember member : members) {
        member.requireAlive();
      }
      try {
        return currentLeader();
      } catch (IOException e) {
        if (System.nanoTime() - deadlineNs > 0) {
          throw new NodeException(
              "etcd did not start within " + timeout.toSeconds() + " s: " + e.getMessage());
        }
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private EtcdMember currentLeader() throws IOException {
    EtcdMember found = null;
    for (EtcdMember member : members) {
      found = member.metrics().leads() ? member : found;
    }
    if (found == null) {
      throw new IOException("the etcd cluster has no leader");
    }
    return found;
  }

  public EtcdStore store() {
    return store;
  }

  /** Returns at once how many writes the cluster has acknowledged. */
  public long acknowledged() {
    return store.acknowledged();
  }

  /**
   * Returns the entries and the syncs of all members together; etcd does not count its writes.
   *
   * @throws UncheckedIOException if a member does not answer, or the leader has changed, after
   *     which each write is forwarded, which would bias the results against etcd
   */
  public WalCounters counters() {
    try {
      WalCounters sum = WalCounters.NONE;
      for (EtcdMember member : members) {
        EtcdMetrics metrics = member.metrics();
        if (member == leader && !metrics.leads()) {
          throw new IOException("the etcd leader changed during the measurement");
        }
        sum = sum.plus(new WalCounters(metrics.committed(), 0, 0, metrics.syncs(), 0));
      }
      return sum;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Closes the client and kills the members, but keeps their files. */
  @Override
  public void close() throws IOException {
    List<AutoCloseable> all = new ArrayList<>(members);
    if (store != null) {
      all.addFirst(store);
    }
    all.addAll(ports);
    Closing.all("a replica", all);
  }
}
