package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.LocalNodes;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.DeposedException;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.ReplicaMismatchException;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.store.Versioned;
import org.apache.commons.io.function.IOFunction;

/**
 * A key-value store for testing leader failover. It runs on a replicated log within this process,
 * and repeatedly forces a change of leader. In each failover, the leader is disconnected while
 * writes are in flight, the next replica takes over, and the old leader returns as a follower.
 * Reads and new writes wait until the failover is complete, as they would while a client searches
 * for the new leader. Thread-safe.
 */
public final class FailoverStore implements KeyValue {
  /** A quorum is always reachable, so a shorter timeout would only fail a slow leader change. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Small, because each opening prepares a segment. */
  private static final int SEGMENT_BYTES = 1 << 20;

  private final Quorum quorum;
  private final LocalNodes nodes;
  private final WalOptions options;
  private final long operationsPerLeader;
  private final AtomicLong operations = new AtomicLong();
  private final LocalTimer timer = new LocalTimer();
  private final Replication replication;
  private final ReadWriteLock gate = new ReentrantReadWriteLock();
  private Lead lead; // guarded by gate
  private final AtomicInteger changes = new AtomicInteger();
  private volatile IOException failure; // why there is no leader; null if there is one

  private record Lead(NodeId node, Service replica, LogStore store) {}

  /** The leader was lost while this write was in flight. It may have taken effect or not. */
  static final class LeaderLostException extends IOException {
    private static final long serialVersionUID = 1;

    private LeaderLostException(Throwable cause) {
      super("the leader was lost: " + cause.getMessage(), cause);
    }
  }

  /** A new leader lacks acknowledged records. */
  public static final class HistoryLostException extends IOException {
    private static final long serialVersionUID = 1;

    private HistoryLostException(ReplicaMismatchException refusal) {
      super("a replica has lost acknowledged writes: " + refusal.getMessage(), refusal);
    }

    private HistoryLostException(NodeId leader, long lastLsn, long acknowledgedLsn) {
      super(
          "acknowledged writes are lost: new leader %s has records only up to lsn=%s, but lsn=%s was acknowledged"
              .formatted(leader, lastLsn, acknowledgedLsn));
    }
  }

  /**
   * Opens the replicas; the first one leads. Blocks while they open their files.
   *
   * @param directory directory in which each replica has a directory
   * @param operationsPerLeader number of reads and writes before the next replica takes over
   */
  public FailoverStore(
      Replication replication,
      WalOptions options,
      Path directory,
      Disks disks,
      long operationsPerLeader)
      throws IOException {
    this.replication = replication;
    this.quorum = replication.quorum();
    this.nodes = new LocalNodes(quorum.n(), directory, disks);
    this.options = options.withSegmentBytes(SEGMENT_BYTES);
    this.operationsPerLeader = operationsPerLeader;
    try {
      for (NodeId node : nodes.elsewhere()) {
        follow(node);
      }
      lead = lead(nodes.here());
    } catch (IOException | RuntimeException e) {
      KeyValue opened = this;
      try (opened) {
        throw e;
      }
    }
  }

  public int changes() {
    return changes.get();
  }

  /** Returns why there is no leader; empty if there is one. */
  public Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  private void follow(NodeId node) throws IOException {
    nodes.open(node, new ReplicaConfig(ReplicaConfig.Role.FOLLOWER, options, quorum.level(), true));
  }

  private Lead lead(NodeId node) throws IOException {
    LogCluster cluster =
        new LogCluster(
            node,
            nodes.all(),
            quorum,
            Replicas.emulated(replication.link(), nodes.network(), timer),
            timer,
            Workers.threads(node.name()),
            LogOptions.DEFAULTS.withTimes(TIMEOUT, LogOptions.DEFAULTS.retry()));
    AtomicReference<Service> replica = new AtomicReference<>();
    LogOpener opener =
        QuorumWal.opener(
            cluster,
            LogOpener.of(options),
            true,
            own -> {
              replica.set(own);
              nodes.network().join(node, own);
            });
    LogStore store = LogStore.open(nodes.disk(node), opener, StoreOptions.MANUAL);
    return new Lead(node, replica.get(), store);
  }

  private void changeWhenDue() throws IOException {
    if (operations.incrementAndGet() % operationsPerLeader == 0) {
      gate.writeLock().lock();
      try {
        change();
      } catch (IOException e) {
        failure = e;
        throw e;
      } finally {
        gate.writeLock().unlock();
      }
    }
  }

  private void change() throws IOException {
    Lead old = lead;
    int n = quorum.n();
    NodeId next = nodes.all().get((old.node.number() + 1) % n);
    boolean othersSuffice = n - 1 >= Math.max(quorum.w(), n - quorum.w() + 1);
    if (othersSuffice) {
      nodes.network().leave(old.node);
    }
    long acknowledgedLsn = old.store.visibleLsn();
    nodes.leave(next);
    try {
      lead = lead(next);
    } catch (ReplicaMismatchException e) {
      throw new HistoryLostException(e);
    }
    changes.incrementAndGet();
    if (lead.store.visibleLsn() < acknowledgedLsn) {
      throw new HistoryLostException(next, lead.store.visibleLsn(), acknowledgedLsn);
    }
    if (othersSuffice) {
      nodes.network().join(old.node, old.replica); // lets it learn about the new leader
    }
    closeDeposed(old.store);
    nodes.network().leave(old.node);
    follow(old.node);
  }

  private static void closeDeposed(LogStore store) throws IOException {
    try {
      store.close();
    } catch (WalFailedException e) {
      if (Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
          .noneMatch(DeposedException.class::isInstance)) {
        throw e;
      }
    }
  }

  private LogStore store() throws IOException {
    return atLeader(store -> store);
  }

  /** Asks the leader's store, and holds off a failover meanwhile. */
  private <T> T atLeader(IOFunction<LogStore, T> query) throws IOException {
    gate.readLock().lock();
    try {
      if (failure != null) {
        throw new IOException(
            "no replica could take over as leader: " + failure.getMessage(), failure);
      }
      return query.apply(lead.store);
    } finally {
      gate.readLock().unlock();
    }
  }

  /** {@inheritDoc} Reads from the current leader, which can't be lost meanwhile. */
  @Override
  public Versioned read(Bytes key) throws IOException {
    changeWhenDue();
    return atLeader(store -> store.read(key));
  }

  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit) throws IOException {
    return atLeader(store -> store.scan(from, to, limit));
  }

  /**
   * {@inheritDoc}
   *
   * @throws LeaderLostException if its leader was lost meanwhile
   */
  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    changeWhenDue();
    LogStore store = store();
    try {
      return store.writeAsync(batch).toCompletableFuture().get();
    } catch (ExecutionException e) {
      if (store != store()) {
        throw new LeaderLostException(e.getCause());
      }
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }

  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    try {
      return store().writeAsync(batch);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void close() throws IOException {
    gate.writeLock().lock();
    try {
      Closing.all(
          "a replica", lead == null ? List.of(nodes, timer) : List.of(lead.store, nodes, timer));
    } finally {
      gate.writeLock().unlock();
    }
  }
}
