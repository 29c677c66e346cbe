package org.ackmark.bench.quorum;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.StampMessage;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.register.RegisterMessage;

/**
 * A network wrapper that times the read and write requests to replicated registers. It records when
 * each request is sent, when the replica executes it, and when the reply arrives. The timings
 * therefore come from the benchmark's real requests rather than from separate probes. Thread-safe.
 */
final class TimedNetwork implements Network {
  private final Network network;
  private volatile Answers answers = new Answers(List.of());

  /** Wraps a network whose replicas answer {@link StampMessage}. */
  TimedNetwork(Network network) {
    this.network = network;
  }

  /** Starts to record the answers to one write and one read, which are sent to all replicas. */
  Answers next(List<NodeId> replicas) {
    answers = new Answers(replicas);
    return answers;
  }

  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    Answers noted = answers;
    long sentNs = System.nanoTime();
    network.send(
        from,
        to,
        new StampMessage.Ask(request),
        (node, reply) -> {
          if (!(reply instanceof StampMessage.Answer(Message answer, long atNs))) {
            throw new IllegalArgumentException("reply=" + reply);
          }
          noted.record(to, request, new TimedExchange(sentNs, atNs, System.nanoTime()));
          listener.replied(node, answer);
        });
  }

  /** The exchanges of one write and the read after it. Thread-safe. */
  static final class Answers {
    private final List<NodeId> replicas;
    private final Map<NodeId, TimedExchange> writes = new ConcurrentHashMap<>();
    private final Map<NodeId, TimedExchange> reads = new ConcurrentHashMap<>();

    private Answers(List<NodeId> replicas) {
      this.replicas = replicas;
    }

    private synchronized void record(NodeId replica, Message request, TimedExchange exchange) {
      switch (request) {
        case RegisterMessage.Addressed(_, _, RegisterMessage.Query _) ->
            reads.put(replica, exchange);
        case RegisterMessage.Addressed(_, _, RegisterMessage.Store _) ->
            writes.put(replica, exchange);
        default -> {} // the coordinator identifies the replicas
      }
      notifyAll();
    }

    private List<NodeId> silent() {
      return replicas.stream()
          .filter(replica -> !writes.containsKey(replica) || !reads.containsKey(replica))
          .toList();
    }

    /** Blocks until every replica has answered both, so that no request is in flight. */
    synchronized void awaitAll(long timeoutNs) throws NodeException, InterruptedException {
      long endNs = System.nanoTime() + timeoutNs;
      while (!silent().isEmpty()) {
        long leftNs = endNs - System.nanoTime();
        if (leftNs <= 0) {
          throw new NodeException(
              "%s has not answered for %s s"
                  .formatted(
                      NodeException.names(silent()), TimeUnit.NANOSECONDS.toSeconds(timeoutNs)));
        }
        TimeUnit.NANOSECONDS.timedWait(this, leftNs);
      }
    }

    /** Returns the exchanges of the write, in the order of the replicas. */
    List<TimedExchange> writes() {
      return replicas.stream().map(writes::get).toList();
    }

    /** Returns the exchanges of the read, in the order of the replicas. */
    List<TimedExchange> reads() {
      return replicas.stream().map(reads::get).toList();
    }
  }
}
