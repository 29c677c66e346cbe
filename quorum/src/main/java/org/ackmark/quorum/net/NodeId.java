package org.ackmark.quorum.net;

/**
 * The identity of a replica or a client.
 *
 * @param number the node number, unique in a cluster; replicas are numbered from 0
 * @param name a readable name, such as {@code "athens"}
 */
public record NodeId(int number, String name) implements Comparable<NodeId> {
  /** Checks the number and the name. */
  public NodeId {
    if (number < 0 || name == null || name.isBlank()) {
      throw new IllegalArgumentException("number=" + number + ", name=" + name);
    }
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(number, other.number);
  }

  @Override
  public String toString() {
    return name;
  }
}
