package org.ackmark.bench.replicas;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Route;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireOut;

/**
 * Emulates the network latency and bandwidth between a leader and its followers, which a {@link
 * Layout} places in availability zones. As with TCP, messages stay in order, and each message waits
 * until the earlier messages have been transmitted. Thread-safe.
 *
 * <p>Each request is delayed by the whole round-trip time, and its reply is not delayed. Followers
 * send nothing but replies, so the leader sees the same timing as if each direction had half of the
 * delay. Delaying only once avoids the inaccuracy of a second timer and a second handoff between
 * threads.
 *
 * <p>Replies are only short acknowledgements, so they do not count towards the bandwidth limit.
 */
final class ZonedNetwork implements Network {
  /** The header of a frame, which a codec does not count. */
  private static final int HEADER_BYTES = 24;

  private final Network network;
  private final Layout layout;
  private final Delays delays;
  private final SplittableRandom random; // guarded by this, as are the maps
  private final Map<Integer, Long> busyUntilNs = new HashMap<>(); // by zone: they share its route
  private final Map<NodeId, Long> lastDueNs = new HashMap<>();
  private volatile boolean zoneIsDown;

  /** A clock, and tasks that wait for it. */
  interface Delays {
    long nowNs();

    /** Runs a task at a time of the clock. Tasks of the same time run in the order of the calls. */
    void at(long dueNs, Runnable task);
  }

  ZonedNetwork(Network network, Layout layout, Delays delays, long seed) {
    this.network = network;
    this.layout = layout;
    this.delays = delays;
    this.random = new SplittableRandom(seed);
  }

  /** Drops all further messages to the layout's zone that is down, if it has one. */
  void cutOff() {
    zoneIsDown = true;
  }

  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    Layout.Seat seat = layout.seats().get(to.number());
    if (zoneIsDown && !layout.reaches(seat)) {
      return;
    }
    if (from.equals(to) || !layout.emulated()) {
      network.send(from, to, request, listener);
      return;
    }
    int bytes = payloadBytes(request);
    if (bytes > mostPayloadBytes()) { // later there is no caller to tell
      throw new MessageTooLargeException(bytes, mostPayloadBytes());
    }
    synchronized (this) {
      delays.at(
          dueNs(to, seat, HEADER_BYTES + bytes), () -> network.send(from, to, request, listener));
    }
  }

  private long dueNs(NodeId to, Layout.Seat seat, int bytes) {
    Route route = seat.route();
    long nowNs = delays.nowNs();
    long sentNs =
        Math.max(nowNs, busyUntilNs.getOrDefault(seat.zone(), nowNs)) + route.sendingNs(bytes);
    busyUntilNs.put(seat.zone(), sentNs);
    long jitterNs = random.nextLong(-route.jitterNs(), route.jitterNs() + 1);
    return lastDueNs.merge(to, sentNs + route.roundTripNs() + jitterNs, Math::max);
  }

  /** Returns the size of a request on the wire, without the headers of TCP and IP. */
  static int frameBytes(Message request) {
    return HEADER_BYTES + payloadBytes(request);
  }

  private static int payloadBytes(Message request) {
    for (Codec codec : NodeServer.CODECS) {
      if (codec.covers(request)) {
        WireOut counted = WireOut.counting();
        codec.write(request, counted);
        return counted.bytes();
      }
    }
    throw new IllegalArgumentException("request=" + request.getClass().getSimpleName());
  }

  @Override
  public int mostPayloadBytes() {
    return network.mostPayloadBytes();
  }
}
