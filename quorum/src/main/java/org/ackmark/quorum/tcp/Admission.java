package org.ackmark.quorum.tcp;

import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;

/**
 * Selects the request handler for an incoming connection from an authenticated cluster node. Called
 * on the network thread, which it must not block.
 */
@FunctionalInterface
public interface Admission {

  /**
   * Returns the service for a new connection.
   *
   * @param from the node that connected
   * @param session the session that it wants to join; one node may join several
   * @throws IllegalArgumentException when this node does not serve that session; the connection
   *     then ends
   */
  Service service(NodeId from, String session);

  /** Called when a connection that was served has ended. */
  default void left(NodeId from, String session) {
    // most implementations have nothing to do here
  }
}
