package org.ackmark.bench.replicas;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A port on this machine that stays free for a node while the node is down. A socket that is bound,
 * but never listens, keeps the system from giving the port to another program. On Linux a node can
 * listen on it nevertheless, because it reuses addresses; elsewhere the port is chosen, not held.
 * Connections are refused while no node listens.
 */
final class HeldPort implements Closeable {
  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");

  private final Socket holder = new Socket();
  private final int number;

  /** Chooses a free port and holds it until {@link #close}. */
  HeldPort() throws IOException {
    holder.setReuseAddress(true);
    holder.bind(new InetSocketAddress(HERE, 0));
    number = holder.getLocalPort();
    if (!canListen()) {
      holder.close();
    }
  }

  private boolean canListen() throws IOException {
    try (ServerSocket node = new ServerSocket()) {
      node.setReuseAddress(true);
      node.bind(new InetSocketAddress(HERE, number));
      return true;
    } catch (BindException e) {
      return false;
    }
  }

  int number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    holder.close();
  }
}
