package org.ackmark.quorum.register;

import java.io.IOException;

/**
 * Thrown when too few replicas answer within the timeout, or so many refuse the request that a
 * quorum is impossible. A failed write is <em>not</em> rolled back. If {@link #mayHaveTakenEffect}
 * is true, later reads may still return its value.
 */
public class QuorumNotReachedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Phase phase;
  private final int needed;
  private final int answered;
  private final int refused;
  private final int replicas;

  /**
   * Creates an exception with the numbers of replicas.
   *
   * @param answered replicas that completed the request
   * @param refused replicas that refused the request
   * @param replicas all replicas, N
   * @param why the reason, such as the timeout or a replica's message
   */
  public QuorumNotReachedException(
      Phase phase, int needed, int answered, int refused, int replicas, String why) {
    super(
        "phase=%s: %s of %s replicas answered, %s refused, needed=%s: %s"
            .formatted(phase, answered, replicas, refused, needed, why));
    this.phase = phase;
    this.needed = needed;
    this.answered = answered;
    this.refused = refused;
    this.replicas = replicas;
  }

  /** The step that failed. */
  public Phase phase() {
    return phase;
  }

  /** The number of replicas that had to complete the request. */
  public int needed() {
    return needed;
  }

  /** The number of replicas that completed the request. */
  public int answered() {
    return answered;
  }

  /** The number of replicas that refused the request. */
  public int refused() {
    return refused;
  }

  /** The number of all replicas, N. */
  public int replicas() {
    return replicas;
  }

  /**
   * Whether the failed operation was a write whose outcome is indeterminate: it may take effect
   * now, later or never. If false, no replica was asked to store a new value, and the write will
   * never take effect.
   */
  public boolean mayHaveTakenEffect() {
    return phase == Phase.STORE;
  }
}
