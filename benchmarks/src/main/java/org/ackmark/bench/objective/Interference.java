package org.ackmark.bench.objective;

import java.util.Optional;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Observation;

/**
 * An external cause of slow commits, such as a process pause. A latency objective missed for such a
 * reason is not attributed to the log configuration.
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
