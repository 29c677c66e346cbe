package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.quorum.net.NodeId;

/** A node did not do what was requested. The message says in one sentence which, and why. */
final class NodeException extends IOException {
  private static final long serialVersionUID = 1L;

  NodeException(String sentence) {
    super(sentence);
  }

  /** Returns the names of nodes for the beginning of a message. */
  static String names(List<NodeId> nodes) {
    return nodes.stream().map(node -> "node " + node).collect(Collectors.joining(" and "));
  }
}
