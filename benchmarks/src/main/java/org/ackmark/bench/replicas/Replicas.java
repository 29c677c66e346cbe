package org.ackmark.bench.replicas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.etcd.EtcdCluster;
import org.ackmark.bench.replicas.etcd.EtcdProgram;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.RatisGroupConfig;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.bench.replicas.node.RunningReplica;
import org.ackmark.bench.replicas.node.SyncProbe;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.ReplicaState;
import org.ackmark.quorum.net.EmulatedLinks;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.quorum.ratis.RatisReplica;
import org.ackmark.quorum.ratis.RatisStore;
import org.ackmark.quorum.register.Hedging;
import org.ackmark.quorum.register.ReadRepair;
import org.ackmark.quorum.register.RegisterOptions;
import org.ackmark.quorum.register.RegisterStore;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Sets up a replicated log or key-value store for a benchmark, with local or remote replicas. The
 * first replica runs in this process, together with the writers. Call either {@link #log} or {@link
 * #store} once, and close the result before closing this object. Not thread-safe.
 */
public final class Replicas implements AutoCloseable {
  /** The coordinator is always new, and has no earlier writes. */
  private static final int FIRST_INCARNATION = 1;

  /** Fixed, so that each run loses the same messages as far as the order of threads allows. */
  private static final long LOSS_SEED = 20_260_101;

  /** This is long, because replicas that share a disk may stall together without being lost. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Longer than a sync takes, and much shorter than a restart of a node. */
  private static final Duration RETRY = Duration.ofMillis(500);

  /**
   * This is very long, because the time without acknowledgements is measured, and must not end the
   * run.
   */
  private static final Duration FAULT_TIMEOUT = Duration.ofMinutes(2);

  /** This is long, because new processes on a busy machine may need several elections. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(1);

  private final Replication replication;
  private final WalOptions options;
  private final Path directory;
  private final Disks disks;
  private final LocalTimer timer = new LocalTimer();
  private final Nodes nodes;
  private final ZonedNetwork zoned; // null without zones
  private final WatchedHosts hosts; // null on one machine
  private final Network network;
  private final List<Wal> logs = new ArrayList<>(); // of the leader in this process
  private final LongAdder requests = new LongAdder(); // sent by registers
  private RunningReplica own; // the replica in this process; null if it leads a log
  private QuorumWal led; // null for other protocols
  private EtcdCluster etcd; // null for other protocols
  private final Deque<AutoCloseable> opened = new ArrayDeque<>(); // the last one first

  /**
   * Prepares the replicas; {@link #log} or {@link #store} opens them.
   *
   * @param directory directory in which each replica on this machine has a directory
   * @param hosts hosts of the replicas on other machines; null for none
   * @throws IOException if a process can't be started
   */
  public Replicas(
      Replication replication, WalOptions options, Path directory, Disks disks, Hosts hosts)
      throws IOException, InterruptedException {
    this(
        replication,
        options,
        directory,
        disks,
        ReplicaStarter.nodes(replication, replication.quorum().n(), directory, disks, hosts));
  }

  private Replicas(
      Replication replication, WalOptions options, Path directory, Disks disks, Nodes nodes) {
    this.replication = replication;
    this.options = options;
    this.directory = directory;
    this.disks = disks;
    this.nodes = nodes;
    Layout layout = replication.link().layout();
    DelayLine delays = new DelayLine();
    this.zoned =
        layout == null ? null : new ZonedNetwork(nodes.network(), layout, delays, LOSS_SEED);
    Network links = emulated(replication.link(), zoned == null ? nodes.network() : zoned, timer);
    this.hosts =
        replication.placement() == Placement.HOSTS && nodes instanceof RemoteNodes remote
            ? new WatchedHosts(remote, links)
            : null;
    this.network = hosts == null ? links : hosts.network();
    opened.push(timer);
    opened.push(nodes);
    opened.push(delays);
  }

  /**
   * Returns another log or store on the same replicas, with separate directories. Close it before
   * this.
   *
   * @throws UnsupportedOperationException if there is no network between the replicas
   */
  public Replicas again(WalOptions ofEach, Level level) {
    if (!(nodes instanceof RemoteNodes remote)) {
      throw new UnsupportedOperationException("in-process replicas support only one log each");
    }
    return new Replicas(
        replication.at(level), ofEach, directory.resolve("again"), disks, remote.again());
  }

  public static Network emulated(Link link, Network plain, Timer timer) {
    if (!link.emulated()) {
      return plain;
    }
    Duration delay = Duration.ofNanos(link.delayNs());
    EmulatedLinks.Quality quality = new EmulatedLinks.Quality(delay, delay, link.lossPercent());
    return new EmulatedLinks(plain, timer, quality, LOSS_SEED);
  }

  /** Returns the directories of the logs of this many replicas. */
  public static List<Path> folders(Path directory, int count) {
    return Names.nodes(count).stream().map(node -> path(directory, node)).toList();
  }

  /** Returns the directory of a replica's log, and creates it if missing. */
  static Path folder(Path directory, NodeId node) throws IOException {
    return Files.createDirectories(path(directory, node));
  }

  private static Path path(Path directory, NodeId node) {
    return directory.resolve(node.name()).resolve(ReplicaStarter.SESSION);
  }

  /**
   * Returns the sum of all logs' counters. Sends requests to the replicas.
   *
   * @throws UncheckedIOException if a replica does not answer, or its log has failed; says which
   */
  public WalCounters counters() {
    if (etcd != null) {
      return etcd.counters();
    }
    WalCounters here = here();
    try {
      return here.plus(nodes.counters());
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return here;
    }
  }

  /**
   * Returns the time of the JIT compilers of the replicas in other JVMs. Sends requests to them.
   *
   * @throws IOException if a replica does not answer
   */
  public CompilerTime compilerTime() throws IOException, InterruptedException {
    return nodes instanceof RemoteNodes remote ? remote.compilerTime() : CompilerTime.NONE;
  }

  private WalCounters here() {
    return own != null ? own.counters() : ReplicaConfig.counters(logs);
  }

  /**
   * Returns how many requests registers have sent to replicas, including the one in this process.
   */
  public long requests() {
    return requests.sum();
  }

  /**
   * Returns the bytes that the replicas have exchanged over TCP; 0 if they share a process, or open
   * their own connections. Every message comes from this process or goes to it.
   */
  public long wireBytes() {
    return nodes instanceof RemoteNodes remote && !replication.onEngine() ? remote.wireBytes() : 0;
  }

  /**
   * Estimates how many bytes all logs have written, from the log in this process, without requests.
   *
   * @param recordBytes size of each write, for logs that do not count bytes
   */
  public long roughlyWrittenBytes(int recordBytes) {
    if (etcd != null) {
      return replication.quorum().n() * etcd.acknowledged() * recordBytes;
    }
    WalCounters here = here();
    return replication.quorum().n()
        * (replication.protocol() == Protocol.RATIS
            ? here.appends() * recordBytes
            : here.writtenBytes());
  }

  /**
   * Predicts the time of a commit of this size from the times of each replica. Blocks for one or
   * two seconds. The replicas must be idle.
   *
   * @return the prediction; empty if there is no network between the replicas, if a zone is down,
   *     or if the leader acknowledges alone without a sync, so that a commit waits for nothing that
   *     is probed
   */
  public Optional<Forecast> forecast(int payloadBytes) throws IOException, InterruptedException {
    Quorum quorum = replication.quorum();
    boolean synced = quorum.level() == Level.SYNCED;
    if (!(nodes instanceof RemoteNodes remote) || zoneIsDown() || (quorum.w() == 1 && !synced)) {
      return Optional.empty();
    }
    remote.requireRemaining(quorum.w());
    try (SyncProbe probe = synced ? new SyncProbe(beside(), payloadBytes) : null) {
      return Optional.of(new Forecaster(remote, network, probe, payloadBytes).forecast(quorum.w()));
    } catch (NodeException e) {
      if (hosts == null) {
        throw e;
      }
      return Optional.empty(); // the next request shows whether the host is lost
    }
  }

  /** Returns a meter for one iteration on an open log or store; empty on one machine. */
  public Optional<HostMeter> hostMeter() {
    return Optional.ofNullable(hosts).map(WatchedHosts::meter);
  }

  /** Returns a meter for the minimum cost of groups of this size; empty if there is no network. */
  public Optional<QuorumFloor> floor(int bytes) throws IOException {
    return nodes instanceof RemoteNodes remote
        ? Optional.of(new QuorumFloor(remote, new SyncProbe(beside(), bytes), bytes))
        : Optional.empty();
  }

  private Disk beside() throws IOException {
    return disks.in(Files.createDirectories(directory.resolve("beside")));
  }

  /** Returns the fault that must occur during a measurement of this length; empty for none. */
  public Optional<Outage> outage(long durationNs) {
    return replication.fault() != Fault.NONE && nodes instanceof RemoteNodes remote
        ? Optional.of(new Outage(remote, replication.fault(), durationNs))
        : Optional.empty();
  }

  /** Opens a replicated log, with its leader in this process. */
  public Wal log() throws IOException, InterruptedException {
    return afterOutage(leader(false).open(disk(), 0));
  }

  public KeyValue store(StoreOptions onLog) throws IOException, InterruptedException {
    return switch (replication.protocol()) {
      case LOG -> afterOutage(LogStore.open(disk(), leader(true), onLog));
      case ABD, LWW -> registers();
      case RATIS -> ratis();
      case ETCD -> etcd();
    };
  }

  /** Opens a client of etcd. All its replicas are in other processes. */
  private KeyValue etcd() throws IOException, InterruptedException {
    EtcdProgram program =
        EtcdProgram.installed().orElseThrow(() -> new NodeException(EtcdProgram.MISSING));
    etcd =
        EtcdCluster.start(
            program, folders(directory, replication.quorum().n()), ELECTION_TIMEOUT, TIMEOUT);
    opened.push(etcd);
    return etcd.store();
  }

  /** Opens a store on Ratis, with the leader in this process like that of a log. */
  private KeyValue ratis() throws IOException, InterruptedException {
    RatisGroupConfig group =
        RatisGroupConfig.onLoopback(nodes.all().size(), replication.ratis().sync());
    ReplicaConfig part =
        new ReplicaConfig(
            ReplicaConfig.Role.RATIS, options, replication.quorum().level(), false, group);
    openElsewhere(part);
    RatisReplica leader = group.start(nodes.here(), folder(directory, nodes.here()));
    own = RatisGroupConfig.running(leader);
    opened.push(own);
    leader.lead(ELECTION_TIMEOUT);
    return new RatisStore(leader, replication.ratis().reads(), TIMEOUT);
  }

  /**
   * Starts the zone outage only after the log is open, because a leader may need all replicas to
   * start.
   */
  private <T> T afterOutage(T open) {
    if (zoned != null) {
      zoned.cutOff();
    }
    return open;
  }

  /** Opens the followers, and returns the opener for the leader. */
  private LogOpener leader(boolean snapshots) throws IOException, InterruptedException {
    openElsewhere(
        new ReplicaConfig(
            ReplicaConfig.Role.FOLLOWER, options, replication.quorum().level(), snapshots));
    LogCluster cluster =
        new LogCluster(
            nodes.here(),
            nodes.all(),
            replication.quorum(),
            network,
            timer,
            nodes.workers(),
            LogOptions.DEFAULTS.withTimes(logTimeout(), retry()));
    LogOpener counted = ReplicaConfig.counting(LogOpener.of(options), logs);
    return QuorumWal.opener(cluster, counted, snapshots, nodes::serve, this::started);
  }

  private void started(QuorumWal log) {
    led = log;
    if (hosts != null) {
      hosts.started(log);
    }
  }

  /**
   * Returns the LSN up to which all replicas that answer have synced. A planned fault excuses them.
   */
  public long syncedByAll() {
    if (led == null || replication.fault() != Fault.NONE || zoneIsDown()) {
      return Long.MAX_VALUE;
    }
    return led.replicas().values().stream()
        .filter(
            it -> it.sinceAnswer().filter(since -> since.compareTo(logTimeout()) < 0).isPresent())
        // A follower that syncs on its network's thread is silent meanwhile, but one that has
        // failed is not.
        .filter(it ->
            it.problem().isEmpty() || it.sinceAnswer().get().compareTo(retry().multipliedBy(2)) > 0)
        .mapToLong(ReplicaState::durableLsn)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private boolean zoneIsDown() {
    return zoned != null && replication.link().layout().down() != null;
  }

  /** A replica that is far away must not count as silent. */
  private Duration retry() {
    long farthestNs = zoned == null ? 0 : replication.link().layout().longestNs();
    return LogOptions.DEFAULTS.retry().plusNanos(2 * farthestNs);
  }

  private Duration logTimeout() {
    return timeoutOr(LogOptions.DEFAULTS.timeout());
  }

  private Duration timeoutOr(Duration withoutFault) {
    return replication.fault() == Fault.NONE ? withoutFault : FAULT_TIMEOUT;
  }

  private void openElsewhere(ReplicaConfig part) throws IOException, InterruptedException {
    nodes.openElsewhere(part);
    if (nodes instanceof RemoteNodes remote) {
      remote.requireRemaining(Math.max(replication.quorum().r(), replication.quorum().w()));
    }
  }

  private KeyValue registers() throws IOException, InterruptedException {
    Level level = replication.quorum().level();
    ReplicaConfig part = new ReplicaConfig(ReplicaConfig.Role.REGISTERS, options, level, false);
    openElsewhere(part);
    own = part.open(nodes.here(), folder(directory, nodes.here()), disk());
    opened.push(own);
    nodes.serve(own.service());
    Network counting =
        (from, to, request, listener) -> {
          requests.increment();
          network.send(from, to, request, listener);
        };
    return new RegisterStore(nodes.here(), FIRST_INCARNATION, registerOptions(), counting, timer);
  }

  private RegisterOptions registerOptions() {
    RegisterOptions registers =
        replication.protocol() == Protocol.ABD
            ? RegisterOptions.abd(inTurn(), replication.quorum())
            : RegisterOptions.lww(inTurn(), replication.quorum(), ReadRepair.BLOCKING);
    Hedging hedging =
        replication.hedge() == null ? new Hedging.AllAtOnce() : replication.hedge().hedging();
    return registers.withHedging(hedging).withTimeout(timeoutOr(TIMEOUT)).withRetry(RETRY);
  }

  /**
   * The fault affects the last replica, so it is asked early; else hedged reads would not notice
   * it.
   */
  private List<NodeId> inTurn() {
    List<NodeId> inTurn = new ArrayList<>(nodes.elsewhere().reversed());
    inTurn.addFirst(nodes.here());
    return inTurn;
  }

  private Disk disk() throws IOException {
    Disk disk = disks.in(folder(directory, nodes.here()));
    return hosts == null ? disk : hosts.timed(disk);
  }

  @Override
  public void close() throws IOException {
    List<AutoCloseable> all = List.copyOf(opened);
    opened.clear();
    Closing.all("a replica", all);
  }
}
