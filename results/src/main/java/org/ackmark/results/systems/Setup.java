package org.ackmark.results.systems;

/**
 * How a system was run, apart from the setting that its row is about. Figures of different setups
 * are never summed up. Immutable.
 *
 * @param settings all others that differ from the system's defaults; absent if none is stated
 * @param adds what our driver or adapter does that the system does not; absent if nothing is stated
 */
public record Setup(String settings, String adds) {
  /** That of a system of which nothing is stated. */
  public static final Setup UNSTATED = new Setup(null, null);

  /**
   * Returns whether a stored result was measured with this setup.
   *
   * @param stored absent in older results, which count only if there is nothing to state
   */
  public boolean isThatOf(Setup stored) {
    return equals(stored == null ? UNSTATED : stored);
  }
}
