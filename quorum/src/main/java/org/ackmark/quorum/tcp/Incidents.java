package org.ackmark.quorum.tcp;

import java.net.SocketAddress;

/**
 * A listener for the connection errors of a {@link TcpNetwork}. Called on the network thread, which
 * it must not block.
 */
@FunctionalInterface
public interface Incidents {

  /**
   * Called when a connection was refused or ended.
   *
   * @param remote the address of the other side
   * @param reason one sentence, without secrets
   */
  void ended(SocketAddress remote, String reason);
}
