package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.quorum.net.NodeId;

/**
 * Thrown when a replica node fails to start or to serve a request. The message names the node and
 * the cause.
 */
public final class NodeException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String reported; // null if the node has not said anything

  public NodeException(String sentence) {
    this(sentence, null);
  }

  /** Creates the exception for an error that the node has reported in its own words. */
  public NodeException(String sentence, String reported) {
    super(sentence);
    this.reported = reported;
  }

  public Optional<String> reported() {
    return Optional.ofNullable(reported);
  }

  /** Returns the names of nodes for the beginning of a message. */
  public static String names(List<NodeId> nodes) {
    return nodes.stream().map(node -> "node " + node).collect(Collectors.joining(" and "));
  }
}
