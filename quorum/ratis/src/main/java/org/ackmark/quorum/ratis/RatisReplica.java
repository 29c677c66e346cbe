package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.store.StateMachine;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;

/**
 * One replica of a key-value store on Apache Ratis: a server in this process, with its log and its
 * snapshots in one directory. It takes part in the group while it is open, and recovers from its
 * directory when reopened. Its clients are {@link RatisStore}s in this or any other process.
 *
 * <p>Listens only on its own configured address. Thread-safe.
 */
public final class RatisReplica implements AutoCloseable {
  private final RatisGroup group;
  private final RatisOptions options;
  private final StoreMachine machine;
  private final ServerThreads threads;
  private final RaftServer server;
  private volatile boolean closed; // by its owner

  private RatisReplica(RatisGroup group, int index, Path directory, RatisOptions options)
      throws IOException {
    this.group = group;
    this.options = options;
    this.machine = new StoreMachine();
    this.threads = new ServerThreads(group.name() + "-" + index);
    this.server =
        RaftServer.newBuilder()
            .setServerId(RatisGroup.peer(index))
            .setGroup(group.raft())
            .setStateMachine(machine)
            .setThreadGroup(threads)
            .setProperties(Settings.server(group.addresses().get(index), directory, options))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
  }

  /**
   * Starts a replica of the group and locks its directory. Blocks while it reads its log; does not
   * wait for other replicas.
   *
   * @param index the replica's position in the group's addresses
   * @param directory the replica's own directory. Created if missing, but its parent must exist
   * @throws IllegalArgumentException when the group has no such replica; when an address is not a
   *     loopback address and the options do not trust the network; or when a group of one keeps its
   *     log in memory, where Ratis 3.3.0 never acknowledges
   * @throws IOException when the directory is in use, is damaged or belongs to another group, or
   *     the address is in use
   */
  public static RatisReplica open(RatisGroup group, int index, Path directory, RatisOptions options)
      throws IOException {
    check(group, index, options);
    prepare(group, directory);
    RatisReplica replica = new RatisReplica(group, index, directory, options);
    try {
      replica.server.start();
    } catch (IOException | RuntimeException | Error e) {
      String what = "replica " + index + " at " + group.addresses().get(index);
      try (replica) {
        throw new IOException(what + " did not start: " + reason(e), e);
      }
    }
    return replica;
  }

  /** Ratis says only what failed; the cause says why, such as an address in use. */
  private static String reason(Throwable failure) {
    String what = failure.getMessage();
    Throwable root = failure.getCause();
    while (root != null && root.getCause() != null) {
      root = root.getCause();
    }
    return root == null ? what : what + ": " + root.getMessage();
  }

  private static void check(RatisGroup group, int index, RatisOptions options) {
    if (index < 0 || index >= group.n()) {
      throw new IllegalArgumentException("index=" + index + " of " + group.n() + " replicas");
    }
    if (options.sync() == RatisSync.IN_MEMORY && group.n() == 1) {
      throw new IllegalArgumentException(
          "sync=IN_MEMORY n=1: a single in-memory Ratis replica never acknowledges a write");
    }
    if (!group.onLoopback() && !options.trustedNetwork()) {
      throw new IllegalArgumentException(
          "addresses="
              + group.addresses()
              + ": Ratis connections have no authentication and no encryption; call"
              + " RatisOptions.onTrustedNetwork() if the network is trusted, or use loopback"
              + " addresses");
    }
  }

  private static void prepare(RatisGroup group, Path directory) throws IOException {
    if (!Files.exists(directory)) {
      Files.createDirectory(directory);
    }
    if (!Files.isDirectory(directory)) {
      throw new NotDirectoryException(directory.toString());
    }
    List<String> others;
    try (Stream<Path> names = Files.list(directory)) {
      others = names.map(each -> each.getFileName().toString()).filter(RatisReplica::isId).toList();
    }
    String own = group.id().getUuid().toString();
    if (!others.isEmpty() && !others.equals(List.of(own))) {
      throw new IOException(
          "%s holds a replica of a Ratis group other than %s; the group IDs found are %s"
              .formatted(directory, group.name(), others));
    }
  }

  private static boolean isId(String name) {
    try {
      return UUID.fromString(name).toString().equals(name);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The group that this replica belongs to. */
  public RatisGroup group() {
    return group;
  }

  /** The durability guarantee for an acknowledged write, if all replicas have these options. */
  public Guarantee guarantee() {
    return options.sync().guarantee();
  }

  /** The index of the current leader, which may be this replica; empty if no leader is known. */
  public OptionalInt leader() {
    RaftPeerId leader = division().getInfo().getLeaderId();
    return leader == null ? OptionalInt.empty() : OptionalInt.of(RatisGroup.index(leader));
  }

  /** Whether this replica is the leader and serves requests. */
  public boolean leads() {
    return division().getInfo().isLeaderReady();
  }

  /**
   * Makes this replica the leader: waits for an election, and asks the winner to hand over. Blocks
   * until it {@link #leads}. A later election may choose another replica.
   *
   * @throws IOException when it does not lead after about the timeout
   */
  public void lead(Duration timeout) throws IOException, InterruptedException {
    LeadershipTransfer.to(division(), timeout);
  }

  /** The last log entry in the newest snapshot; 0 when there is none. */
  public long snapshotIndex() {
    var snapshot = machine.getLatestSnapshot();
    return snapshot == null ? 0 : snapshot.getIndex();
  }

  /** The counters of the replica's log since it was opened, as Ratis reports them. */
  public RatisCounters counters() {
    return RatisCounters.of(division().getRaftLog());
  }

  /**
   * Returns the failure that stopped this replica from acknowledging writes: its log could not be
   * written or synced, one of Ratis' threads ended with an exception, or Ratis closed the replica.
   * Empty while it works, and after {@link #close}.
   */
  public Optional<Throwable> failure() {
    return machine
        .logFailure()
        .or(() -> Optional.ofNullable(threads.failure))
        .or(this::endedByItself);
  }

  private Optional<Throwable> endedByItself() {
    return closed || alive()
        ? Optional.empty()
        : Optional.of(new IOException("Ratis has closed the replica; open it again"));
  }

  private boolean alive() {
    try {
      return division().getInfo().isAlive();
    } catch (IllegalStateException e) {
      return false;
    }
  }

  /** The state that this replica has applied; it may be behind the group. */
  StateMachine state() {
    return machine.state();
  }

  RaftServer.Division division() {
    try {
      return server.getDivision(group.id());
    } catch (IOException e) {
      throw new IllegalStateException("the replica is closed", e);
    }
  }

  /**
   * Stops the replica without notifying the others, and closes its log, which syncs it. Blocks
   * until then. A second call waits for the first.
   */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    server.close(); // returns at once while another thread is in it
  }

  /**
   * The threads of one server. Keeps the first exception that ends one of them, and does not print
   * it.
   */
  private static final class ServerThreads extends ThreadGroup {
    private volatile Throwable failure;

    ServerThreads(String name) {
      super(name);
    }

    @Override
    public void uncaughtException(Thread thread, Throwable exception) {
      if (failure == null) {
        failure = exception;
      }
    }
  }
}
