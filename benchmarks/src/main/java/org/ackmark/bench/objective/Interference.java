package org.ackmark.bench.objective;

import java.util.Optional;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;

/**
 * A cause of slow commits that lies outside the log, such as a pause of the whole process. If such
 * a cause makes a test miss its latency objective, the miss is not blamed on the log configuration.
 */
public enum Interference {
  /** The host or a signal paused the whole process. */
  PAUSES,
  /** The JIT compiler was active during the measurement. */
  COMPILER;

  /**
   * Returns a load test's external bottleneck; empty if the bottleneck is the log, its resources or
   * unknown.
   */
  public static Optional<Interference> of(Observation load) {
    Cause cause = load.limit() == null ? Cause.UNKNOWN : load.limit().cause();
    boolean mostlyPaused =
        2 * load.metrics().getOrDefault("slowByPausedMachine", 0.0)
            > load.metrics().getOrDefault("slowCommits", 0.0);
    return switch (cause) {
      case PAUSED_MACHINE -> Optional.of(PAUSES);
      case COMPILER -> Optional.of(mostlyPaused ? PAUSES : COMPILER);
      case UNKNOWN -> mostlyPaused ? Optional.of(PAUSES) : Optional.empty();
      default -> Optional.empty();
    };
  }
}
