package org.ackmark.bench.replicas.node;

import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.quorum.net.NodeId;

public final class Names {
  private static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "sparta", "thebes", "corinth");

  private Names() {}

  /** Returns a replica. Throws IllegalArgumentException if there is none with this number. */
  public static NodeId node(int number) {
    if (number < 0 || number >= NAMES.size()) {
      throw new IllegalArgumentException(
          "the replica number must be from 0 to " + (NAMES.size() - 1) + ": number=" + number);
    }
    return new NodeId(number, NAMES.get(number));
  }

  public static List<NodeId> nodes(int count) {
    return IntStream.range(0, count).mapToObj(Names::node).toList();
  }
}
