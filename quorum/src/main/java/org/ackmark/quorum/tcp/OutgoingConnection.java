package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network.ReplyListener;
import org.ackmark.quorum.net.NodeId;

/**
 * Sends requests on an authenticated outgoing connection, and passes each reply to the listener of
 * its request.
 */
final class OutgoingConnection extends SimpleChannelInboundHandler<ReceivedFrame> {
  /** Limits the listeners that are kept for replies that never arrive. */
  private static final int MAX_WAITING = 1 << 16;

  final Channel channel;
  final Heartbeats pulse;
  private final NodeId peer;
  private final Codecs codecs;
  private final ConcurrentMap<Long, Waiting> waiting = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();

  OutgoingConnection(NodeId peer, Channel channel, Heartbeats pulse, Codecs codecs) {
    super(ReceivedFrame.class);
    this.peer = peer;
    this.channel = channel;
    this.pulse = pulse;
    this.codecs = codecs;
  }

  private record Waiting(ReplyListener listener, long untilNs) {}

  /**
   * Sends a request, on any thread. Returns false when the request was dropped instead. After the
   * time {@code untilNs} no reply is expected.
   */
  boolean send(Message request, ReplyListener listener, long untilNs) {
    if (!channel.isActive() || !channel.isWritable() || waiting.size() >= MAX_WAITING) {
      return false;
    }
    long id = lastId.incrementAndGet();
    waiting.put(id, new Waiting(listener, untilNs));
    Frame.send(channel, codecs.encode(channel.alloc(), FrameKind.REQUEST, id, request));
    return true;
  }

  int waiting() {
    return waiting.size();
  }

  /** Removes the requests whose time is over. */
  void forget(long nowNs) {
    waiting.values().removeIf(each -> each.untilNs - nowNs < 0);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ReceivedFrame received)
      throws BadMessageException {
    Frame frame = received.owned();
    if (frame.kind() != FrameKind.REPLY) {
      throw new BadMessageException(
          "expected a reply frame, but received a frame of kind=" + frame.kind());
    }
    Message reply = codecs.decode(frame);
    Waiting one = waiting.remove(frame.id());
    if (one != null) {
      hear(one.listener, reply);
    }
  }

  private void hear(ReplyListener listener, Message reply) throws BadMessageException {
    try {
      listener.replied(peer, reply);
    } catch (IllegalArgumentException e) {
      throw new BadMessageException("an invalid reply: " + e.getMessage());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.clear();
    context.fireChannelInactive();
  }
}
