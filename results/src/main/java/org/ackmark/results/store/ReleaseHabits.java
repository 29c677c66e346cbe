package org.ackmark.results.store;

import org.ackmark.results.model.Run;

/**
 * Says what the release that stored a run did without recording it. No field holds these facts, so
 * the upgrade of the run's JSON can't supply them. Other code asks here, and compares no versions.
 */
public final class ReleaseHabits {
  private ReleaseHabits() {}

  /** Returns whether promoting the run replaced a baseline's guarantees without an acceptance. */
  public static boolean replacedGuarantees(Run run) {
    return run.schemaVersion().minor() < 11;
  }

  /** Returns whether a job would have promoted the run even if it had failed the gate. */
  public static boolean promotedFailures(Run run) {
    return run.schemaVersion().minor() >= 8;
  }

  /**
   * Returns whether the rates that name no JVM were measured in the same one. Version 1.0.0 named
   * none, and used a single JVM if it rehearsed.
   */
  public static boolean sharedOneJvm(Run run) {
    return run.profile().at("/observation/rehearsalNs").longValue(0) > 0;
  }
}
