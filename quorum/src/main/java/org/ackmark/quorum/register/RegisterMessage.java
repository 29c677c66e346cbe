package org.ackmark.quorum.register;

import java.util.Optional;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.Bytes;

/**
 * The messages between the coordinators and replicas of replicated registers. Requests may safely
 * be duplicated or reordered, because queries are read-only and the write with the highest version
 * tag always wins.
 */
public sealed interface RegisterMessage extends Message {

  /**
   * A coordinator's request to a replica that it knows.
   *
   * @param stamp stands for the replica's identity as the coordinator knows it. A replica with
   *     another identity does not serve the request, and answers with that identity
   * @param level the level that a value must have reached before the replica answers
   */
  record Addressed(long stamp, Level level, Message request) implements RegisterMessage {}

  /** Requests the tag of a key. The reply is {@link TagHeld}. */
  record QueryTag(Bytes key) implements RegisterMessage {}

  /** The reply to {@link QueryTag}. */
  record TagHeld(Tag tag) implements RegisterMessage {}

  /** Requests the value of a key. The reply is {@link Held}. */
  record Query(Bytes key) implements RegisterMessage {}

  /**
   * The reply to {@link Query}.
   *
   * @param tag {@link Tag#NONE} when the key was never written
   * @param value empty when the key was never written, or was deleted
   */
  record Held(Tag tag, Optional<Bytes> value) implements RegisterMessage {}

  /**
   * Requests that a replica stores this value unless it holds a newer one. The reply is {@link
   * Stored}.
   *
   * @param value empty to delete
   */
  record Store(Bytes key, Tag tag, Optional<Bytes> value) implements RegisterMessage {}

  /**
   * The reply to {@link Store}: the replica holds that tag or a higher one, at the level that the
   * request named, or else at the highest level of its store.
   */
  record Stored() implements RegisterMessage {}

  /**
   * Requests that a node keeps a write for a replica that does not answer. The reply is {@link
   * HintStored}.
   */
  record StoreHint(NodeId target, Store store) implements RegisterMessage {}

  /** The reply to {@link StoreHint}: the hint is kept at this level. */
  record HintStored(NodeId target, Level level) implements RegisterMessage {}

  /**
   * The reply to any request that the node can't serve, for example because its log has failed or
   * it keeps no hints.
   */
  record Refused(String reason) implements RegisterMessage {}
}
