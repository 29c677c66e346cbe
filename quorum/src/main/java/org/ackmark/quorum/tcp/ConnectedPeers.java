package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Tracks and limits a node's incoming connections. Authenticated and unauthenticated connections
 * have separate limits. When there are too many unauthenticated connections, the oldest is closed,
 * so that idle connections can't lock out legitimate nodes. Any thread may read the connection
 * counts. All other methods must be called on the network thread.
 */
final class ConnectedPeers {
  /** The maximum number of connections in the handshake at a time. */
  static final int MAX_STRANGERS = 256;

  private static final String TOO_MANY = "there are too many connections";

  private final int maxPeers;
  private final Incidents incidents;
  final Map<Channel, Heartbeats> known = new ConcurrentHashMap<>();
  final Queue<Channel> strangers = new ConcurrentLinkedQueue<>();

  /** Accepts at most this many connections that have finished the handshake. */
  ConnectedPeers(int maxPeers, Incidents incidents) {
    this.maxPeers = maxPeers;
    this.incidents = incidents;
  }

  /** Adds a connection that has not finished the handshake. */
  void connected(Channel channel) {
    strangers.add(channel);
    channel
        .closeFuture()
        .addListener(_ -> {
          strangers.remove(channel);
          known.remove(channel);
        });
    if (strangers.size() > MAX_STRANGERS) {
      Channel oldest = strangers.remove();
      incidents.ended(oldest.remoteAddress(), TOO_MANY);
      var _ = oldest.close();
    }
  }

  /**
   * Marks a connection as authenticated. At the connection limit, an unresponsive connection is
   * closed to make room.
   *
   * @throws IllegalArgumentException when there are too many
   */
  void proved(Channel channel, Heartbeats pulse) {
    strangers.remove(channel);
    if (known.size() >= maxPeers && !endOneThatIsSilent()) {
      throw new IllegalArgumentException(TOO_MANY);
    }
    known.put(channel, pulse);
  }

  private boolean endOneThatIsSilent() {
    Optional<Heartbeats> silent = known.values().stream().filter(Heartbeats::silent).findAny();
    silent.ifPresent(
        each -> each.end("the peer is unresponsive, and its connection slot is needed"));
    return silent.isPresent();
  }
}
