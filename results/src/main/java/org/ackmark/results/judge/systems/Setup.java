package org.ackmark.results.judge.systems;

/**
 * Describes how a storage system was run in a test. The setup lists all non-default settings except
 * the durability setting under test. It also states any extra work that the test harness does.
 * Results of different setups are never combined. Immutable.
 *
 * @param settings all other settings that differ from the system's defaults; absent if none is
 *     stated
 * @param adds the work that our driver or adapter adds to the system's own; absent if none is
 *     stated
 */
public record Setup(String settings, String adds) {
  /** The setup of a system for which nothing is stated. */
  public static final Setup UNSTATED = new Setup(null, null);

  /**
   * Returns whether a stored result was measured with this setup.
   *
   * @param stored absent in older results, which match only {@link #UNSTATED}
   */
  public boolean matches(Setup stored) {
    return equals(stored == null ? UNSTATED : stored);
  }
}
