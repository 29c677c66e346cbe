package org.ackmark.bench.objective;

import java.util.Optional;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Observation;

/** A cause of slow commits that lies outside the log, so that a miss does not refute a setting. */
public enum Interference {
  /** The whole process stood still: the host or a signal stopped it. */
  PAUSES,
  /** The JIT compiler worked during the measurement. */
  COMPILER;

  /** Returns what limited a load; empty if that was the log, its resources, or is not known. */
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
