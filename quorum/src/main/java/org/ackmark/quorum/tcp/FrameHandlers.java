package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.flush.FlushConsolidationHandler;

/**
 * Installs the Netty handlers that convert a connection's bytes into frames. Client and server use
 * the same handlers.
 */
final class FrameHandlers {
  /** The maximum number of frames that wait to be sent together. */
  private static final int MAX_UNFLUSHED = 64;

  private static final int LARGE_BYTES = 16 << 10;

  private FrameHandlers() {}

  /**
   * Adds the handlers. Frames that are sent while others are being read, or by several threads at
   * once, are sent in one system call. A single frame and a large frame are sent at once.
   */
  static void add(Channel channel, TcpOptions options, TcpCounters counters, boolean connects) {
    Sockets.giveUpAfter(options.times().forget(), channel.config());
    channel.pipeline().addLast(new ByteCounter(counters));
    long handshakeNs = options.times().handshake().toNanos();
    options
        .trust()
        .tls()
        .ifPresent(tls -> channel.pipeline().addLast(tls.handler(channel, connects, handshakeNs)));
    channel
        .pipeline()
        .addLast(new LargeAtOnce())
        .addLast(new FlushConsolidationHandler(MAX_UNFLUSHED, true))
        .addLast(new FrameDecoder());
  }

  /**
   * Sends a large frame at once, while small frames wait to be sent together. A large frame is
   * worth a system call of its own, and its receiver can begin to work while this node prepares the
   * frame for the next peer.
   */
  private static final class LargeAtOnce extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      boolean large = message instanceof ByteBuf frame && frame.readableBytes() >= LARGE_BYTES;
      var _ = context.write(message, promise); // a failure reaches the promise
      if (large) {
        context.flush();
      }
    }
  }
}
