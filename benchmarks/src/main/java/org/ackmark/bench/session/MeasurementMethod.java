package org.ackmark.bench.session;

/**
 * The ways in which logs are measured, each with the version that its runs store.
 *
 * <p>Runs of different versions are never compared. If a change alters what a method's results
 * mean, give it a number above all of these. Releases up to 1.1.0 used the numbers up to 14.
 */
public enum MeasurementMethod {
  /** Each window has a new JVM, with the profile's warm-up. */
  FORKED(23),

  /** The windows of an unreplicated log share a JVM, and each warms up until the compiler rests. */
  JVM_PER_LOG(24),

  /** Replicas keep their JVMs for the whole run, after one long warm-up. */
  KEPT_REPLICAS(25),

  /**
   * All built-in logs share one JVM, which rehearses them, so that each window needs little
   * warm-up.
   */
  SHARED_JVM(26),

  /** Several builds run side by side, in alternating time slices. */
  INTERLEAVED(27),

  /**
   * Like {@link #INTERLEAVED}, with the fixed warm-up and identical records of an early release.
   */
  OLDER_BUILD(28),

  /** Records are sent on a schedule, by {@code load}. */
  OPEN_LOOP(29),

  /** Open loops in a search for settings, by {@code tune}. */
  TUNING(30);

  private final int version;

  MeasurementMethod(int version) {
    this.version = version;
  }

  public int version() {
    return version;
  }
}
