package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The connections that other nodes made to this one. Connections that have not finished the
 * handshake take no place from those that have. When there are too many of them, the oldest is
 * closed, so that idle connections do not keep out nodes that complete the handshake. Used on the
 * network's thread, except for the counts.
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
   * Moves a connection to those that have finished the handshake. When there are too many, the
   * connection of a silent caller ends in its place.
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
    silent.ifPresent(each -> each.end("silent, and others want its place"));
    return silent.isPresent();
  }
}
