package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.quorum.net.NodeId;

/**
 * Thrown when a replica node fails to start or to serve a request. The message names the node and
 * the cause.
 */
public final class NodeException extends IOException {
  private static final long serialVersionUID = 1L;

  public NodeException(String sentence) {
    super(sentence);
  }

  /** Returns the names of nodes for the beginning of a message. */
  public static String names(List<NodeId> nodes) {
    return nodes.stream().map(node -> "node " + node).collect(Collectors.joining(" and "));
  }
}
