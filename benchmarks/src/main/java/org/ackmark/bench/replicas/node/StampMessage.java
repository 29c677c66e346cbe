package org.ackmark.bench.replicas.node;

import org.ackmark.quorum.net.Message;

/**
 * Wraps a protocol message so that the reply includes the time at which the replica executed the
 * request. The timestamp splits the round trip into two one-way delays. Immutable.
 */
public sealed interface StampMessage extends Message {

  /** A request that asks for a timestamp. Answered by {@link Answer}. */
  record Ask(Message request) implements StampMessage {}

  /**
   * An answer with its time.
   *
   * @param atNs time by the replica's own clock, which has an arbitrary origin: when a read had
   *     found its value, or when a written value could be read there
   */
  record Answer(Message reply, long atNs) implements StampMessage {}
}
