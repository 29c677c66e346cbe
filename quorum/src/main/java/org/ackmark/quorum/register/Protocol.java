package org.ackmark.quorum.register;

/**
 * The protocol that orders the writes to a replicated register, and so determines read consistency.
 */
public enum Protocol {
  /**
   * Last writer wins, by the wall clocks of the writers. One round to write, one to read.
   * Convenient, and <b>unsafe</b> while clocks differ: an acknowledged write may be dropped at once
   * in favour of an older one, even if R + W &gt; N. This is the default of Cassandra and Riak.
   */
  LWW,
  /**
   * Multi-writer ABD. A write first asks R replicas for their tags and uses a higher one. A read
   * stores the value that it returns on W replicas, unless these are known to hold it. A write
   * takes two round trips; a read takes at most two, and usually one. Linearizable per key when R +
   * W &gt; N, whatever the clocks. A write that failed counts as concurrent with all later
   * operations until a read has returned it. Attiya, Bar-Noy and Dolev, JACM 42(1), 1995; for
   * several writers Lynch and Shvartsman, FTCS 1997.
   */
  ABD
}
