package org.ackmark.results.judge.load;

/**
 * Whether a log sustained an offered rate, as {@link RateTrial#fate} decides. Several blocks have
 * the fate that comes last here.
 */
public enum RateFate {
  SUSTAINED,
  /** Its replicas fell behind, but on machines of their own they may not. This is inconclusive. */
  SHARED_MISS,
  MISSED,
  /** The load failed, or was skipped. */
  NO_RESULT;

  public boolean fellBehind() {
    return this == SHARED_MISS || this == MISSED;
  }
}
