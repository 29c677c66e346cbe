package org.ackmark.bench.replicas;

import org.ackmark.quorum.net.Message;

/**
 * A message of another protocol, with the time at which the replica carried it out. This shows how
 * long each direction took. Immutable.
 */
sealed interface StampMessage extends Message {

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
