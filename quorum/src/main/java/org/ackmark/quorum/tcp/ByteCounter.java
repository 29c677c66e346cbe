package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/** A Netty handler that counts the bytes sent and received on a socket. */
final class ByteCounter extends ChannelDuplexHandler {
  private final TcpCounters counters;

  ByteCounter(TcpCounters counters) {
    this.counters = counters;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    count(message);
    context.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    count(message);
    var _ = context.write(message, promise); // a failure reaches the promise
  }

  private void count(Object message) {
    counters.bytes.add(((ByteBuf) message).readableBytes());
  }
}
