package org.ackmark.quorum.tcp;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network.ReplyListener;
import org.ackmark.quorum.net.NodeId;

/**
 * Maintains the outgoing connection to one remote node, and reconnects when the connection breaks.
 * Any number of threads may send; everything else runs on the network thread.
 */
final class Peer {
  private static final String ABSENCE = "absence";
  private static final long FIRST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final TcpNetwork network;
  private final NodeId peer;
  private final PeerAddress place;
  private final Bootstrap bootstrap;
  private long retryNs = FIRST_RETRY_NS;
  private long attemptNs; // when the last one began
  private boolean connecting; // or about to
  private volatile boolean closed;
  private volatile OutgoingConnection asking; // null while there is no connection

  Peer(TcpNetwork network, NodeId peer, PeerAddress place, Bootstrap bootstrap) {
    this.network = network;
    this.peer = peer;
    this.place = place;
    this.bootstrap = bootstrap.handler(pipeline());
  }

  private ChannelInitializer<Channel> pipeline() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        FrameHandlers.add(channel, network.options, network.counters, true);
        Handshake.Done done = (ready, _, _, pulse) -> ready(ready, pulse);
        Incidents incidents = (_, reason) -> network.incidents.ended(place.given(), reason);
        channel
            .pipeline()
            .addLast(new Handshake(network.options, network.self, peer, done))
            .addLast(ABSENCE, new Absence())
            .addLast(new ConnectionErrors(network.counters, incidents));
        network.channels.add(channel);
      }
    };
  }

  /** Connects, and repeats that until it succeeds. Does nothing while the peer is reachable. */
  void connect() {
    connecting = !closed && !reachable();
    if (!connecting) {
      return;
    }
    attemptNs = System.nanoTime();
    var _ = place.now().whenCompleteAsync(this::connect, network.loop);
  }

  private void connect(InetSocketAddress address, Throwable unknown) {
    if (closed) {
      return;
    }
    if (unknown != null) {
      failed("could not resolve host name '" + place.given().getHostString() + "'");
      return;
    }
    ChannelFuture connected = bootstrap.connect(address);
    connected.addListener(_ -> {
      if (!connected.isSuccess()) {
        failed("can't be reached: " + ConnectionErrors.inWords(connected.cause()));
      }
    });
  }

  private void failed(String reason) {
    network.incidents.ended(place.given(), reason);
    retry();
  }

  /** Replaces a silent connection. If the peer was heard again meanwhile, the old one stays. */
  private void ready(Channel channel, Heartbeats pulse) {
    connecting = false;
    retryNs = FIRST_RETRY_NS;
    OutgoingConnection silent = asking;
    if (silent != null && !silent.pulse.silentStill()) {
      var _ = channel.close();
      return;
    }
    OutgoingConnection connection = new OutgoingConnection(peer, channel, pulse, network.codecs);
    channel.pipeline().addBefore(ABSENCE, null, connection);
    asking = connection;
    if (silent != null) {
      silent.pulse.end(
          "unresponsive, replaced by a new connection"); // its requests stay unanswered
    }
  }

  /**
   * Doubles the wait after each attempt. Part of the wait is random, so that nodes that lost the
   * same peer do not all reconnect at once. The time of the attempt itself counts as waiting.
   */
  private void retry() {
    connecting = true;
    long waitNs = retryNs / 2 + ThreadLocalRandom.current().nextLong(retryNs / 2 + 1);
    long leftNs = Math.max(0, waitNs - (System.nanoTime() - attemptNs));
    retryNs = Math.min(2 * retryNs, network.options.times().longestRetry().toNanos());
    if (!closed) {
      Runnable again = this::connect;
      var _ = network.loop.schedule(again, leftNs, TimeUnit.NANOSECONDS);
    }
  }

  /** Sends a request, on any thread; drops it if it can't be sent now. */
  void send(Message request, ReplyListener listener) {
    OutgoingConnection connection = asking;
    long untilNs = System.nanoTime() + network.options.times().forget().toNanos();
    if (connection != null && connection.send(request, listener, untilNs)) {
      network.counters.sent.increment();
    } else {
      network.counters.dropped.increment();
    }
  }

  /** Whether there is a connection now, and the peer is not silent. */
  boolean reachable() {
    OutgoingConnection connection = asking;
    return connection != null && !connection.pulse.silent();
  }

  int waiting() {
    OutgoingConnection connection = asking;
    return connection == null ? 0 : connection.waiting();
  }

  /** Forgets requests that are too old, and connects again when the peer is silent. */
  void sweep(long nowNs) {
    OutgoingConnection connection = asking;
    if (connection != null) {
      connection.forget(nowNs);
      if (connection.pulse.silent() && !connecting) {
        connect();
      }
    }
  }

  /** Stops connecting. The network closes the connection. */
  void close() {
    closed = true;
  }

  /** Reconnects when the connection in use, or an attempt to make one, has ended. */
  private final class Absence extends ChannelInboundHandlerAdapter {
    @Override
    public void channelInactive(ChannelHandlerContext context) {
      OutgoingConnection connection = asking;
      boolean inUse = connection != null && connection.channel.equals(context.channel());
      if (inUse) {
        asking = null;
      }
      if (inUse != connecting) { // otherwise an attempt is in flight, or none is needed
        retry();
      }
      context.fireChannelInactive();
    }
  }
}
