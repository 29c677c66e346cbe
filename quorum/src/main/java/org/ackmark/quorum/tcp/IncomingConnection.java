package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;

/**
 * Serves requests on an authenticated incoming connection, with backpressure. If the other node
 * does not read its replies, this node stops reading its requests. Buffered data is limited to
 * {@link #MAX_QUEUED_BYTES}, plus one reply and the requests from one socket read.
 */
final class IncomingConnection extends SimpleChannelInboundHandler<ReceivedFrame> {
  /** Enough to keep a fast connection busy, and little enough for a slow one. */
  static final int MAX_QUEUED_BYTES = 1 << 20;

  private final NodeId from;
  private final Service service;
  private final Runnable left;
  private final Codecs codecs;

  IncomingConnection(NodeId from, Service service, Runnable left, Codecs codecs) {
    super(ReceivedFrame.class);
    this.from = from;
    this.service = service;
    this.left = left;
    this.codecs = codecs;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ReceivedFrame received)
      throws BadMessageException {
    Frame frame = received.borrowed();
    if (frame.kind() != FrameKind.REQUEST) {
      throw new BadMessageException(
          "expected a request frame, but received a frame of kind=" + frame.kind());
    }
    Channel channel = context.channel();
    boolean borrows = service.borrows(codecs.codecOf(frame));
    serve(codecs.decode(borrows ? frame : received.owned()), channel, frame.id());
    if (!channel.isWritable()) { // the event for this comes only after everything already read
      channel.config().setAutoRead(false);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    service.caughtUp();
    context.fireChannelReadComplete();
  }

  private void serve(Message request, Channel channel, long id) throws BadMessageException {
    try {
      service.handle(from, request, reply -> reply(channel, id, reply));
    } catch (IllegalArgumentException e) {
      throw new BadMessageException("an invalid request: " + e.getMessage());
    }
  }

  /** Sends a reply, on any thread; drops it if the connection has ended. */
  private void reply(Channel channel, long id, Message message) {
    if (channel.isActive()) {
      Frame.send(channel, codecs.encode(channel.alloc(), FrameKind.REPLY, id, message));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    left.run();
    context.fireChannelInactive();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    context.channel().config().setAutoRead(context.channel().isWritable());
    service.caughtUp(); // for requests that were read and had to wait; no other call covers them
    context.fireChannelWritabilityChanged();
  }
}
