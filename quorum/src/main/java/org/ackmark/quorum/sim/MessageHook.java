package org.ackmark.quorum.sim;

/** A test hook that delivers, drops or holds each message in the simulated network. */
@FunctionalInterface
public interface MessageHook {
  /** The action to take for a message. */
  enum Fate {
    /** The message is sent, and the links' faults apply. */
    TRAVELS,
    /** The message is lost. */
    VANISHES,
    /** The message waits until {@link SimNetwork#release} and is sent then. */
    WAITS
  }

  /** Called once for each message that is sent, before anything else happens to it. */
  Fate of(Envelope envelope);
}
