package org.ackmark.bench.session;

import java.util.List;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Variant.Policy;
import org.ackmark.wal.WalOptions;

/**
 * The ways in which logs are measured, each with the version that its runs store.
 *
 * <p>Runs of different versions are never compared. If a change alters what a method's results
 * mean, give it a number above all of these. Releases up to 1.1.0 used the numbers up to 14.
 *
 * <p>Closed loops with a group commit delay have a number of their own, because many commits of
 * version 1.2.0 skipped the delay. The baselines of all other runs stay valid.
 */
public enum MeasurementMethod {
  /** Each window has a new JVM, with the profile's warm-up. */
  FORKED(23, 31),

  /** The windows of an unreplicated log share a JVM, and each warms up until the compiler rests. */
  JVM_PER_LOG(24, 32),

  /** Replicas keep their JVMs for the whole run, after one long warm-up. */
  KEPT_REPLICAS(25, 33),

  /**
   * All built-in logs share one JVM, which rehearses them, so that each window needs little
   * warm-up.
   */
  SHARED_JVM(50, 51),

  /** Several builds run side by side, in alternating time slices. */
  INTERLEAVED(40, 41),

  /** Records are sent on a schedule, by {@code load}. */
  OPEN_LOOP(42, 42),

  /** Open loops in a search for settings, by {@code tune}. */
  TUNING(43, 43);

  private final int version;
  private final int delayedVersion;

  MeasurementMethod(int version, int delayedVersion) {
    this.version = version;
    this.delayedVersion = delayedVersion;
  }

  public int version() {
    return version;
  }

  /** Returns the version of a run that measures these logs. */
  public int version(List<LogSpec> logs) {
    boolean delayed =
        logs.stream().flatMap(log -> log.options().stream()).anyMatch(MeasurementMethod::delays);
    return delayed ? delayedVersion : version;
  }

  private static boolean delays(WalOptions options) {
    Policy policy = options.variant().policy();
    return options.groupDelayNs() != 0
        && (policy == Policy.GROUP || policy == Policy.PIPELINED_GROUP);
  }
}
