package org.ackmark.bench.crash.simulated;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.StallTimer;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.TooFewReplicasException;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.EmulatedLinks;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.thread.Uninterrupted;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs the replicas of a {@link Subject} in this process, using the production code on simulated
 * disks. Not thread-safe, except for {@code disconnect}.
 */
final class SimulatedReplicas implements Closeable {
  /** The leader's timeout ignores progress and pauses, so it is only the last resort. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final Quorum quorum;
  private final WalOptions options;
  private final boolean snapshots;
  private final boolean alone;
  private final List<SimDisk> disks = new ArrayList<>();
  private final LocalNetwork network = new LocalNetwork();
  private final LocalTimer timer = new LocalTimer();
  private final Map<Integer, Replica> replicas = new TreeMap<>();
  private final List<Wal> logs = new ArrayList<>();
  private final List<Closeable> opened = new ArrayList<>();

  SimulatedReplicas(TestedReplicas tested) {
    this.quorum = tested.quorum();
    this.options = tested.options();
    this.snapshots = tested.subject().snapshots();
    this.alone = tested.alone();
    opened.add(timer::close);
  }

  /** Opens a log, or a store on top of it, and returns the numbers of the writes that it holds. */
  interface Reader {
    BitSet read(SimDisk disk, LogOpener log) throws IOException;
  }

  /**
   * Starts a leader on as few of the disks that a failure has left as it needs, and returns the
   * writes that it holds. If too few are left for that, returns those that any of them holds.
   *
   * @param left by replica, in the order in which they are asked; the first one leads
   */
  BitSet restartLog(Map<Integer, SimDisk> left, Reader reader) throws IOException {
    int needed = Outage.neededForStart(quorum);
    if (alone || left.size() < needed) {
      BitSet held = new BitSet();
      for (SimDisk disk : left.values()) {
        held.or(reader.read(disk, LogOpener.of(options)));
      }
      return held;
    }
    List<Integer> starting = left.keySet().stream().limit(needed).toList();
    for (int number : starting) {
      open(number, left.get(number));
    }
    int leader = starting.getFirst();
    return reader.read(left.get(leader), (_, _) -> leadAtOnce(leader));
  }

  /**
   * Opens every replica on an empty disk, and returns what starts the log on the first disk. That
   * log is closed with the replicas.
   *
   * @param delays returns the delay in each direction between the leader and one more replica
   */
  LogOpener startLog(Supplier<Duration> delays) throws IOException {
    for (int number = 0; number < quorum.n(); number++) {
      disks.add(new SimDisk("replica " + number));
      if (!alone) {
        open(number, disks.getLast());
      }
    }
    return (disk, _) -> alone ? openAlone(disk) : lead(delays);
  }

  /** Returns the disks on which the replicas started, by replica. */
  List<SimDisk> disks() {
    return disks;
  }

  /** Opens a replica with what its disk holds, and connects it. */
  private void open(int number, SimDisk disk) throws IOException {
    LogOpener remembering = ReplicaConfig.counting(LogOpener.of(options), logs);
    Workers workers = Workers.threads(node(number).name());
    opened.add(workers::close);
    Replica replica = Replica.open(disk, remembering, snapshots, workers);
    opened.add(replica);
    replicas.put(number, replica);
    network.join(node(number), replica.inBursts());
  }

  /**
   * Starts a leader that reaches the others at once. Blocks until it serves. It is closed with the
   * replicas.
   */
  private Wal leadAtOnce(int leader) throws IOException {
    Wal log = lead(leader, network, Workers.threads("leader"));
    opened.add(log::close);
    return log;
  }

  /**
   * Starts a leader whose messages are delayed. It is closed with the replicas, and does not wait
   * for them then, because it may be disconnected.
   */
  private Wal lead(Supplier<Duration> delays) throws IOException {
    List<EmulatedLinks> links =
        Stream.generate(delays)
            .limit(quorum.n())
            .map(delay -> new EmulatedLinks.Quality(delay, delay, 0))
            .map(quality -> new EmulatedLinks(network, timer, quality, 0))
            .toList();
    Network delayed =
        (from, to, request, listener) -> links.get(to.number()).send(from, to, request, listener);
    Executor thread = task -> timer.schedule(0, task);
    Wal log = lead(0, delayed, Workers.onNetwork("leader", thread));
    opened.add(() -> closeOn(thread, log));
    return log;
  }

  /** On the network's thread, a leader closes without waiting for its followers. */
  private static void closeOn(Executor thread, Wal log) throws IOException {
    Future<Void> closed = Tasks.start(thread, () -> abandon(log));
    Uninterrupted.run(() -> Tasks.result(closed, "the leader could not be closed"));
  }

  private static void abandon(Wal log) throws IOException {
    try {
      log.close();
    } catch (TooFewReplicasException e) {
      // the log is closed all the same, and the trial may have kept records from its followers
    }
  }

  private Wal lead(int leader, Network links, Workers workers) throws IOException {
    List<NodeId> members =
        IntStream.range(0, quorum.n()).mapToObj(SimulatedReplicas::node).toList();
    LogOptions patient = LogOptions.DEFAULTS.withTimes(TIMEOUT, LogOptions.DEFAULTS.retry());
    opened.add(workers::close);
    return QuorumWal.open(
        new LogCluster(node(leader), members, quorum, links, timer, workers, patient),
        replicas.get(leader));
  }

  private static NodeId node(int number) {
    return new NodeId(number, "replica-" + number);
  }

  /** Opens a plain log in place of replicas. It is closed like them. */
  private Wal openAlone(Disk disk) throws IOException {
    Wal log = Wal.open(disk, options);
    logs.add(log);
    opened.add(log::close);
    return log;
  }

  /** Blocks until every open replica has received what the first one has. */
  void awaitAll() throws IOException, InterruptedException {
    long lsn = logs.getFirst().appendedLsn();
    await(
        () -> logs.stream().allMatch(log -> log.appendedLsn() >= lsn),
        "a replica to catch up with the leader");
  }

  /** Blocks until a condition holds, or fails if the replicas make no progress. */
  void await(BooleanSupplier condition, String what) throws IOException, InterruptedException {
    StallTimer stall = new StallTimer();
    while (!condition.getAsBoolean()) {
      if (stall.isOver(logs.stream().mapToLong(Wal::appendedLsn).sum())) {
        throw new IOException("timed out waiting for " + what);
      }
      Thread.sleep(1);
    }
  }

  /** Blocks until a replica has written what it has received. */
  void writeReceived(int number) {
    Wal log = logs.get(number);
    Uncheck.run(() -> Uninterrupted.run(() -> log.await(log.appendedLsn(), Level.WRITTEN)));
  }

  /** Drops a replica's messages from now on, also those on their way. Any thread may call it. */
  void disconnect(int number) {
    network.leave(node(number));
  }

  /** Closes the replicas, each of which writes all that it has received. */
  @Override
  public void close() throws IOException {
    try (network) {
      closeFrom(0);
    }
  }

  /** Closes the last one first, and all of them even if one fails. */
  private void closeFrom(int index) throws IOException {
    if (index < opened.size()) {
      try (Closeable _ = opened.get(index)) {
        closeFrom(index + 1);
      }
    }
  }
}
