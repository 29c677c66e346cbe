package org.ackmark.bench.replicas;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;

/**
 * A network that adds up, for each follower, the bytes and the times of the requests that it has
 * answered. Thread-safe.
 */
final class ReplyTimes implements Network {
  private final Network network;
  private final Map<NodeId, Sums> sums = new ConcurrentHashMap<>();

  ReplyTimes(Network network) {
    this.network = network;
  }

  record Sums(long replies, long replyNs, long bytes) {
    static final Sums NONE = new Sums(0, 0, 0);

    Sums plus(Sums other, int times) {
      return new Sums(
          replies + times * other.replies,
          replyNs + times * other.replyNs,
          bytes + times * other.bytes);
    }
  }

  Sums of(NodeId node) {
    return sums.getOrDefault(node, Sums.NONE);
  }

  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    int bytes = ZonedNetwork.frameBytes(request);
    long sentNs = System.nanoTime();
    network.send(
        from,
        to,
        request,
        (node, reply) -> {
          Sums one = new Sums(1, System.nanoTime() - sentNs, bytes);
          sums.merge(to, one, (sum, more) -> sum.plus(more, 1));
          listener.replied(node, reply);
        });
  }

  @Override
  public int mostPayloadBytes() {
    return network.mostPayloadBytes();
  }
}
