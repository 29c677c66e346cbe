package org.ackmark.quorum.register;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Versioned;

/**
 * The replicas' answers to one quorum read of a key.
 *
 * @param answers from R replicas or more, in the order in which they arrived
 * @param losses the value of {@link Members#losses} when the read began
 */
record Reading(Bytes key, Map<NodeId, RegisterMessage.Held> answers, long losses) {

  /** The highest tag with its value, which the read returns. */
  RegisterMessage.Held newest() {
    return Collections.max(answers.values(), Comparator.comparing(RegisterMessage.Held::tag));
  }

  Versioned versioned() {
    return new Versioned(newest().tag().version(), newest().value());
  }

  /** The replicas that are known to hold the highest tag. */
  List<NodeId> holders() {
    return answers.keySet().stream().filter(replica -> !isStale(answers.get(replica))).toList();
  }

  /** The replicas that answered with a lower tag. */
  List<NodeId> stale() {
    return answers.keySet().stream().filter(replica -> isStale(answers.get(replica))).toList();
  }

  boolean isStale(RegisterMessage.Held held) {
    return held.tag().isOlderThan(newest().tag());
  }

  RegisterMessage.Store store() {
    return new RegisterMessage.Store(key, newest().tag(), newest().value());
  }
}
