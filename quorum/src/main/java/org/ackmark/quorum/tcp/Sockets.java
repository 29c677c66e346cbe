package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.time.Duration;

/** Selects the Netty socket transport: epoll if available, otherwise NIO. */
final class Sockets {
  private static final boolean EPOLL = Epoll.isAvailable();
  private static final int PROBES = 4;

  private Sockets() {}

  static IoHandlerFactory io() {
    return EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  static Class<? extends ServerChannel> listening() {
    return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  static Class<? extends Channel> connecting() {
    return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /**
   * Makes the kernel end a connection whose other host acknowledges nothing for that long (tcp(7),
   * TCP_USER_TIMEOUT), even when no data is sent. This also holds while the network thread is
   * blocked. A short limit would also end connections to peers that are alive but read nothing.
   */
  static void giveUpAfter(Duration limit, ChannelConfig config) {
    config.setOption(ChannelOption.SO_KEEPALIVE, true);
    if (EPOLL) {
      int probeS = Math.toIntExact(Math.max(1, limit.toSeconds() / PROBES));
      config.setOption(EpollChannelOption.TCP_KEEPIDLE, probeS);
      config.setOption(EpollChannelOption.TCP_KEEPINTVL, probeS);
      config.setOption(EpollChannelOption.TCP_USER_TIMEOUT, Math.toIntExact(limit.toMillis()));
    }
  }
}
