package org.ackmark.results;

/**
 * Recovers the facts that files before schema 1.6 hold only as English. No other code may decide by
 * reading one of Ackmark's sentences. The phrases are those of released builds, so they stay as
 * they are when a message is reworded.
 */
public final class OlderFiles {
  private OlderFiles() {}

  static Observation.DisturbedBy disturbedBy(String reason) {
    return reason.contains("the JIT compiler")
        ? Observation.DisturbedBy.COMPILER
        : Observation.DisturbedBy.CONDITIONS;
  }
}
