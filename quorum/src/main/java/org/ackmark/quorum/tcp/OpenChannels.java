package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All sockets of a node, so that it can close them before its thread ends. Netty's event loop
 * closes its channels only if it notices the shutdown between reading and running tasks. Otherwise
 * it leaves them open, with their ports and buffers. Used on the network thread only.
 */
final class OpenChannels {
  private final Set<Channel> open = new HashSet<>();
  private boolean closed;

  /** Adds a registered channel; after {@link #close}, closes it instead. */
  void add(Channel channel) {
    if (closed) {
      closeAtOnce(channel);
    } else {
      open.add(channel);
      channel.closeFuture().addListener(_ -> open.remove(channel));
    }
  }

  /** Returns a handler that adds its channel. */
  ChannelHandler adding() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        add(channel);
      }
    };
  }

  /**
   * Closes the sockets. Their buffers are released by tasks, which the loop runs before it ends.
   */
  void close() {
    closed = true;
    List.copyOf(open).forEach(OpenChannels::closeAtOnce);
  }

  /** Bypasses the pipeline, where TLS would wait for the other side. */
  private static void closeAtOnce(Channel channel) {
    channel.unsafe().close(channel.voidPromise());
  }
}
