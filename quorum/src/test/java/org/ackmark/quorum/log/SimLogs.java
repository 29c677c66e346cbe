package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.Boot;
import org.ackmark.quorum.sim.DiskSpeed;
import org.ackmark.quorum.sim.Envelope;
import org.ackmark.quorum.sim.LinkQuality;
import org.ackmark.quorum.sim.SimCluster;
import org.ackmark.quorum.sim.SimHost;
import org.ackmark.quorum.sim.SimNode;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.thread.Uninterrupted;

/** Replicas of one log on simulated machines, any of which may lead. */
final class SimLogs implements AutoCloseable {
  static final NodeId ATHENS = new NodeId(0, "athens");
  static final NodeId BYZANTIUM = new NodeId(1, "byzantium");
  static final NodeId CYRENE = new NodeId(2, "cyrene");
  static final NodeId DELPHI = new NodeId(3, "delphi");
  static final NodeId SPARTA = new NodeId(4, "sparta");
  private static final List<NodeId> ALL = List.of(ATHENS, BYZANTIUM, CYRENE, DELPHI, SPARTA);

  static final Duration HOP = Duration.ofMillis(1);
  static final Duration TIMEOUT = Duration.ofSeconds(1);
  static final LogOptions OPTIONS =
      LogOptions.DEFAULTS
          .withTimes(TIMEOUT, Duration.ofMillis(20))
          .withBytes(64 << 10, 64 << 10, 8 << 10, 2 << 10);

  final SimCluster cluster;
  final Quorum quorum;
  final List<NodeId> members;
  private final Variant variant;
  private final Rules rules;
  final boolean snapshots;
  final Set<NodeId> withOtherSnapshotSetting = new HashSet<>(); // from their next start on
  final Map<NodeId, AilingDisk> ailing = new HashMap<>(); // likewise
  Consumer<NodeId> beforeBoot = _ -> {};
  private final UnaryOperator<Disk> disks;
  private final LogOptions options;
  private final Map<NodeId, SimHost> hosts = new HashMap<>(); // of the present incarnation
  private final Map<NodeId, Replica> replicas = new HashMap<>();

  /**
   * What is simulated.
   *
   * @param rules of every replica and leader
   * @param snapshots whether a store keeps some beside the log
   * @param disks what stands between a replica and its disk
   * @param options of every leader
   */
  record Setup(
      Quorum quorum,
      Variant variant,
      LinkQuality quality,
      long seed,
      Rules rules,
      boolean snapshots,
      UnaryOperator<Disk> disks,
      LogOptions options) {
    static Setup of(Quorum quorum) {
      return new Setup(
          quorum,
          quorum.level() == Level.SYNCED ? Variant.SYNC : Variant.BUFFERED,
          LinkQuality.steady(HOP),
          0,
          Rules.CORRECT,
          false,
          UnaryOperator.identity(),
          OPTIONS);
    }

    Setup withChance(LinkQuality newQuality, long newSeed) {
      return new Setup(quorum, variant, newQuality, newSeed, rules, snapshots, disks, options);
    }

    Setup withRules(Rules newRules, UnaryOperator<Disk> newDisks) {
      return new Setup(quorum, variant, quality, seed, newRules, snapshots, newDisks, options);
    }

    Setup withSnapshots() {
      return new Setup(quorum, variant, quality, seed, rules, true, disks, options);
    }

    Setup withOptions(LogOptions newOptions) {
      return new Setup(quorum, variant, quality, seed, rules, snapshots, disks, newOptions);
    }
  }

  SimLogs(Setup setup) {
    this.quorum = setup.quorum;
    this.variant = setup.variant;
    this.rules = setup.rules;
    this.snapshots = setup.snapshots;
    this.disks = setup.disks;
    this.options = setup.options;
    this.members = ALL.subList(0, quorum.n());
    this.cluster = new SimCluster(setup.seed, setup.quality);
    members.forEach(id -> cluster.add(id, host -> boot(id, host)));
  }

  /** So many replicas, of whom a majority acknowledges what it has synced. */
  static SimLogs of(int n) {
    return new SimLogs(Setup.of(Quorum.majority(n)));
  }

  private Boot.Running boot(NodeId id, SimHost host) throws IOException {
    beforeBoot.accept(id);
    hosts.put(id, host);
    boolean otherSetting = withOtherSnapshotSetting.contains(id);
    AilingDisk ailments = ailing.get(id);
    Disk disk = disks.apply(host.disk("log"));
    try {
      Replica replica =
          Replica.open(
              ailments == null ? disk : ailments.over(disk),
              host.logs(WalOptions.of(variant)),
              snapshots != otherSetting,
              ailments == null ? Workers.on(host.timer()) : ailments.workers(host.timer()),
              rules);
      replicas.put(id, replica);
      return new Boot.Running(replica, replica);
    } catch (IllegalArgumentException e) {
      if (!otherSetting) {
        throw e;
      }
      replicas.remove(id); // the machine runs, but its replica refused to open
      return new Boot.Running((_, _, _) -> {}, () -> {});
    }
  }

  /** Stops a node, and returns a copy of its directory. */
  SimDisk unmount(NodeId id) {
    node(id).crash(CrashClass.PROCESS);
    return copy(node(id).disk("log"));
  }

  /** Returns a copy of a node's directory, for which the node is stopped for a moment. */
  SimDisk copyOf(NodeId id) {
    SimDisk copy = unmount(id);
    node(id).start();
    return copy;
  }

  static SimDisk copy(SimDisk disk) {
    return disk.crashLosingAll(CrashClass.PROCESS);
  }

  /** Starts a node on a copy of that directory. */
  void mount(NodeId id, SimDisk disk) {
    node(id).crash(CrashClass.PROCESS);
    node(id).mount("log", copy(disk));
    node(id).start();
  }

  /** Starts a node on a directory that was prepared to replace its lost one. */
  void replace(NodeId id) {
    SimDisk disk = new SimDisk("replacement");
    try {
      ReplicaFiles.prepareReplacement(disk, id, rules);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    mount(id, disk);
  }

  void stop(NodeId... ids) {
    Arrays.stream(ids).forEach(id -> node(id).crash(CrashClass.PROCESS));
  }

  /** Limits every link of a node, in both directions. */
  void limitLinks(NodeId id, long bytesPerSecond) {
    for (NodeId other : members) {
      cluster.network().limit(id, other, bytesPerSecond, new LogCodec());
      cluster.network().limit(other, id, bytesPerSecond, new LogCodec());
    }
  }

  /** Why the leader does not count that replica; empty when it does. */
  static String problem(QuorumWal log, NodeId id) {
    return log.replicas().get(id).problem().orElse("");
  }

  /** Requires a start to fail; returns the message. */
  String refusal(CompletableFuture<QuorumWal> start) {
    return awaitFailure(IOException.class, start).getMessage();
  }

  static void assertSays(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  /** Opens the store of a leader. */
  LogStore store(NodeId leader, QuorumWal log) throws IOException {
    return LogStore.open(host(leader).disk("log"), (_, _) -> log, StoreOptions.MANUAL);
  }

  SimNode node(NodeId id) {
    return cluster.node(id);
  }

  SimHost host(NodeId id) {
    return hosts.get(id);
  }

  Replica replica(NodeId id) {
    return replicas.get(id);
  }

  /** Restarts a node with another disk; nothing is lost. */
  void slowDisk(NodeId id, Duration sync) {
    node(id).speed(DiskSpeed.of(Duration.ZERO, sync));
    restart(id, CrashClass.PROCESS);
  }

  /** Restarts a node with a disk that can be made slow or tight for copies of snapshots. */
  AilingDisk ailing(NodeId id) {
    ailing.put(id, new AilingDisk(cluster.loop()));
    restart(id, CrashClass.PROCESS);
    return ailing.get(id);
  }

  void restart(NodeId id, CrashClass crashClass) {
    node(id).crash(crashClass);
    node(id).start();
  }

  LogCluster cluster(NodeId leader) {
    return cluster(leader, members, quorum);
  }

  private LogCluster cluster(NodeId leader, List<NodeId> all, Quorum wanted) {
    SimHost host = hosts.get(leader);
    return new LogCluster(
        leader, all, wanted, host.network(), host.timer(), Workers.on(host.timer()), options);
  }

  /** Starts a leader. */
  CompletableFuture<QuorumWal> start(NodeId leader) {
    return start(leader, members, quorum.w());
  }

  /** Starts a leader that may have other settings than the log. */
  CompletableFuture<QuorumWal> start(NodeId leader, List<NodeId> all, int w) {
    Quorum wanted = new Quorum(all.size(), all.size(), w, quorum.level());
    return QuorumWal.start(cluster(leader, all, wanted), replicas.get(leader), rules)
        .toCompletableFuture();
  }

  /** A leader that serves. */
  QuorumWal lead(NodeId leader) {
    return cluster.await(start(leader));
  }

  /** A message without its address. */
  static Message content(Envelope envelope) {
    return envelope.message() instanceof LogRequest.Addressed addressed
        ? addressed.request()
        : envelope.message();
  }

  static ByteBuffer record(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** What becomes of a record that a leader takes in and commits. */
  static CompletableFuture<Long> put(Wal log, String text) {
    return put(log, text, log.level());
  }

  static CompletableFuture<Long> put(Wal log, String text, Level level) {
    CompletableFuture<Long> outcome = new CompletableFuture<>();
    try {
      await(log, log.append(record(text)), level, outcome);
    } catch (IOException e) {
      outcome.completeExceptionally(e);
    }
    return outcome;
  }

  /** Completes {@code outcome} when the record has come to that level. */
  static void await(Wal log, long lsn, Level level, CompletableFuture<Long> outcome)
      throws IOException {
    log.await(
        lsn,
        level,
        (at, failure) -> {
          if (failure == null) {
            outcome.complete(at);
          } else {
            outcome.completeExceptionally(failure);
          }
        });
  }

  /** Commits records, one after another, each its own group. */
  void putAll(Wal log, String... texts) {
    for (String text : texts) {
      cluster.await(put(log, text));
    }
  }

  /** Waits for a failure of that kind. */
  <T extends Exception> T awaitFailure(Class<T> kind, CompletableFuture<?> outcome) {
    try {
      throw new AssertionError("it succeeded: " + cluster.await(outcome));
    } catch (CompletionException e) {
      return kind.cast(e.getCause());
    }
  }

  /** What a replica's log holds, also what it has only received. */
  TreeMap<Long, String> contents(NodeId id) {
    return contents(replicas.get(id).log());
  }

  static TreeMap<Long, String> contents(Wal log) {
    TreeMap<Long, String> found = new TreeMap<>();
    try {
      if (log.writtenLsn() < log.appendedLsn() && !(log instanceof QuorumWal)) {
        Uninterrupted.run(() -> log.await(log.appendedLsn(), Level.WRITTEN));
      }
      log.replay(
          log.firstLsn(),
          (lsn, record) -> found.put(lsn, StandardCharsets.UTF_8.decode(record).toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /** The records as one line. */
  static String text(Wal log) {
    return String.join(" ", contents(log).values());
  }

  String text(NodeId id) {
    return text(replicas.get(id).log());
  }

  /** Lets time pass until what is in flight has come through, or was given up. */
  void settle() {
    cluster.runFor(TIMEOUT.multipliedBy(2));
  }

  void separate(NodeId one, NodeId... others) {
    cluster.network().partition(List.of(one), List.of(others));
  }

  void heal() {
    cluster.network().heal();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
