package org.ackmark.bench.replicas;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.tcp.TcpNetwork;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.WalCounters;

/** Replicas that are connected by TCP. */
final class RemoteNodes implements Nodes {
  /** Timeout for a connection: on a busy machine, a new node takes some seconds to start. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  /** Timeout for an answer: a node may open a log after a crash, on a slow disk. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_INTERVAL_MS = 5;

  /** Timeout for a node that an earlier measurement of this JVM has lost; it may have returned. */
  private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(1);

  private static final Set<InetSocketAddress> LOST_BEFORE = ConcurrentHashMap.newKeySet();

  private final List<NodeId> all;
  private final SortedMap<NodeId, InetSocketAddress> addresses;
  private final TcpOptions options;
  private final Map<SocketAddress, String> incidents = new ConcurrentHashMap<>();
  final OwnNodes own; // null if this process has not started them
  private final Duration connect;
  private final TcpNetwork network;
  private final List<NodeId> opened = new CopyOnWriteArrayList<>();
  private final Map<NodeId, WalCounters> counted = new TreeMap<>(); // the last answers
  private final Map<NodeId, CompilerTime> compiled = new TreeMap<>();
  private final Map<NodeId, NodeException> lost = new ConcurrentHashMap<>();
  private boolean outlivesNodes;

  /**
   * Starts to connect to the nodes.
   *
   * @param own the nodes that this process has started, and closes; null if others have started
   *     them, so that they are only notified when the session ends
   * @param connect how long to wait for a connection before a request
   */
  RemoteNodes(
      NodeId here,
      SortedMap<NodeId, InetSocketAddress> addresses,
      TcpOptions options,
      OwnNodes own,
      Duration connect) {
    this.options = options;
    this.own = own;
    this.connect = connect;
    this.addresses = new TreeMap<>(addresses);
    this.all = Stream.concat(Stream.of(here), addresses.keySet().stream()).toList();
    this.network = new TcpNetwork(here, options, NodeServer.CODECS, incidents::put);
    addresses.forEach(network::reach);
  }

  /** Returns the same nodes for another log or store. Close it before this. */
  Nodes again() {
    TcpOptions another = options.withSession(ReplicaStarter.newSession());
    return new RemoteNodes(here(), addresses, another, null, connect);
  }

  @Override
  public List<NodeId> all() {
    return all;
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public Workers workers() {
    return Workers.onNetwork(here().name(), network.thread());
  }

  @Override
  public void serve(Service service) {
    network.serve((_, _) -> service);
  }

  @Override
  public void open(NodeId node, ReplicaConfig part) throws IOException, InterruptedException {
    opened.add(node);
    var _ = askTolerantly(node, new ControlMessage.Open(part));
  }

  /** Each node waits for its own syncs, so all are asked at once. */
  @Override
  public void openElsewhere(ReplicaConfig part) throws IOException, InterruptedException {
    Tasks.forEach(all.size(), elsewhere(), node -> open(node, part));
  }

  /** From now on, a node that fails is left out, and {@link #problem} says so. */
  void outliveNodes() {
    outlivesNodes = true;
  }

  /** The other nodes that have not failed. */
  List<NodeId> remaining() {
    return elsewhere().stream().filter(node -> !lost.containsKey(node)).toList();
  }

  /**
   * Throws the failure of a lost node unless this many remain, the one in this process included.
   */
  void requireRemaining(int count) throws NodeException {
    if (1 + remaining().size() < count) {
      throw lost.values().iterator().next();
    }
  }

  /** What became of a lost node, to follow its name in a stored result, which names no address. */
  Optional<String> problem(NodeId node) {
    return Optional.ofNullable(lost.get(node))
        .map(failure ->
            failure.reported().map(reason -> "failed: " + reason).orElse("stopped answering"));
  }

  /** Like {@link #ask}, but returns empty for a node that fails, now or earlier. */
  Optional<ControlMessage> askUnlessLost(NodeId node, ControlMessage request)
      throws InterruptedException {
    try {
      return lost.containsKey(node) ? Optional.empty() : Optional.of(ask(node, request));
    } catch (NodeException e) {
      lost.put(node, e);
      LOST_BEFORE.add(addresses.get(node));
      return Optional.empty();
    }
  }

  private ControlMessage askTolerantly(NodeId node, ControlMessage request)
      throws NodeException, InterruptedException {
    return outlivesNodes ? askUnlessLost(node, request).orElse(null) : ask(node, request);
  }

  @Override
  public WalCounters counters() throws IOException, InterruptedException {
    for (NodeId node : opened) { // a lost node keeps its last counts, so that the sum never falls
      if (askTolerantly(node, new ControlMessage.Count())
          instanceof ControlMessage.Counted answer) {
        counted.put(node, answer.counters());
      }
    }
    return counted.values().stream().reduce(WalCounters.NONE, WalCounters::plus);
  }

  /** Returns the sum of the time of the JIT compilers in other JVMs. */
  CompilerTime compilerTime() throws IOException, InterruptedException {
    if (own != null && own.inThisJvm()) {
      return CompilerTime.NONE;
    }
    for (NodeId node : opened) {
      if (askTolerantly(node, new ControlMessage.TimeCompiler())
          instanceof ControlMessage.Compiled answer) {
        compiled.put(node, answer.time());
      }
    }
    return compiled.values().stream().reduce(CompilerTime.NONE, CompilerTime::plus);
  }

  /** Returns the bytes that this process has exchanged with the nodes. */
  long wireBytes() {
    return network.counters().bytes();
  }

  boolean reachable(NodeId node) {
    return network.reachable(node);
  }

  NicProbe probe() {
    return new NicProbe(network, here(), elsewhere().getFirst(), NicProbe.TIMEOUT);
  }

  /** Delays each sync of a node's log by this time from now on. */
  void slow(NodeId node, long syncDelayNs) throws IOException, InterruptedException {
    ask(node, new ControlMessage.Slow(syncDelayNs));
  }

  /**
   * Sends a request to a node, and blocks until it has answered. Sends it again when the connection
   * was lost meanwhile; nodes ignore a repetition.
   *
   * @throws NodeException if it can't be reached, does not answer in time, or could not do it
   */
  ControlMessage ask(NodeId node, ControlMessage request)
      throws NodeException, InterruptedException {
    long endNs = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
    CompletableFuture<ControlMessage> answer = new CompletableFuture<>();
    while (!answer.isDone()) {
      awaitConnection(node);
      network.send(here(), node, request, (_, reply) -> answer.complete(ControlMessage.of(reply)));
      awaitAnswerOrLoss(node, answer, endNs);
    }
    ControlMessage reply = answer.join();
    if (reply instanceof ControlMessage.Failed failed) {
      throw new NodeException(
          "%s reported an error: %s".formatted(place(node), failed.reason()), failed.reason());
    }
    LOST_BEFORE.remove(addresses.get(node));
    return reply;
  }

  private void awaitAnswerOrLoss(NodeId node, CompletableFuture<?> answer, long endNs)
      throws NodeException, InterruptedException {
    while (!answer.isDone() && reachable(node) && network.waiting() > 0) {
      if (System.nanoTime() - endNs > 0) {
        throw noAnswer(node, ANSWER_TIMEOUT);
      }
      try {
        answer.get(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        // the loop checks the connection again
      } catch (ExecutionException e) {
        throw new IllegalStateException("unexpected error while waiting for a replica's reply", e);
      }
    }
  }

  private void awaitConnection(NodeId node) throws NodeException, InterruptedException {
    boolean known = outlivesNodes && LOST_BEFORE.contains(addresses.get(node));
    Duration patience = known && RETURN_TIMEOUT.compareTo(connect) < 0 ? RETURN_TIMEOUT : connect;
    long endNs = System.nanoTime() + patience.toNanos();
    while (!reachable(node)) {
      OptionalInt exitCode = own == null ? OptionalInt.empty() : own.exitCode(node);
      if (exitCode.isPresent()) { // it is not restarted during a request
        throw new NodeException(
            "the process of %s exited with code %s".formatted(place(node), exitCode.getAsInt()));
      }
      if (System.nanoTime() - endNs > 0) {
        throw noAnswer(node, patience);
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  private NodeException noAnswer(NodeId node, Duration limit) {
    CompletableFuture.runAsync(() -> {}, network.thread()).join(); // lets it record the reason
    String seconds = Quantities.plain(limit.toMillis() / 1e3);
    String last = incidents.get(addresses.get(node));
    return new NodeException(
        "%s has not answered for %s s%s"
            .formatted(place(node), seconds, last == null ? "" : ": " + last));
  }

  private String place(NodeId node) {
    InetSocketAddress address = addresses.get(node);
    return "node %s at %s:%s".formatted(node, address.getHostString(), address.getPort());
  }

  @Override
  public void close() throws IOException {
    List<AutoCloseable> endings = new ArrayList<>();
    if (own == null) {
      opened.forEach(node -> endings.add(() -> askTolerantly(node, new ControlMessage.End())));
    } else if (own.kept) {
      opened.forEach(node -> endings.add(() -> ask(node, new ControlMessage.Release())));
    }
    endings.add(network);
    if (own != null && !own.kept) {
      endings.add(own);
    }
    Closing.all("a replica", endings);
  }
}
