package org.ackmark.bench.replicas.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Reserves a local TCP port for a replica node, even while the node is down. This class binds a
 * socket to the port without listening, so that the operating system does not assign the port to
 * another program. On Linux, the node can still listen on the port with {@code SO_REUSEADDR}. On
 * other operating systems, this class chooses a free port but does not reserve it. Connections are
 * refused while no node listens.
 */
public final class ReservedPort implements Closeable {
  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");

  private final Socket holder = new Socket();
  private final int number;

  /** Chooses a free port and holds it until {@link #close}. */
  public ReservedPort() throws IOException {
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

  public int number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    holder.close();
  }
}
