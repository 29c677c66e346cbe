package org.ackmark.quorum.log;

import java.util.List;
import org.ackmark.quorum.net.NodeId;

/**
 * Identifies a replicated log, and holds the settings on which all its replicas must agree.
 *
 * @param id a random number; 0 for a directory that belongs to no log yet
 * @param origin where the first records came from: {@link #CREATED}, {@link #UPGRADED}, or the
 *     digest of a backup
 * @param established whether W replicas have adopted a term under this ID. Until then a later
 *     leader may replace the ID, and no record is appended
 */
record LogIdentity(
    long id, long origin, List<NodeId> members, int w, boolean snapshots, boolean established) {
  /** The origin of a log that began in empty directories. */
  static final long CREATED = 0;

  /** The origin of a log that began in a version that stored no identity. */
  static final long UPGRADED = 1;

  static final LogIdentity NONE = new LogIdentity(0, CREATED, List.of(), 0, false, false);

  LogIdentity {
    members = members.stream().sorted().toList();
  }

  LogIdentity withId(long value) {
    return new LogIdentity(value, origin, members, w, snapshots, established);
  }

  LogIdentity asEstablished() {
    return new LogIdentity(id, origin, members, w, snapshots, true);
  }

  /** Compares the members by number, so that a node can be renamed. */
  boolean hasQuorumOf(LogIdentity other) {
    return w == other.w && numbers().equals(other.numbers());
  }

  private List<Integer> numbers() {
    return members.stream().map(NodeId::number).toList();
  }

  String quorum() {
    return "w=%s members=%s"
        .formatted(w, members.stream().map(node -> node.number() + ":" + node).toList());
  }

  String nameOf(int node) {
    return members.stream()
        .filter(member -> member.number() == node)
        .map(member -> node + ":" + member)
        .findFirst()
        .orElse(Integer.toString(node));
  }

  @Override
  public String toString() {
    return "log=" + Long.toHexString(id);
  }
}
