package org.ackmark.quorum.sim;

import java.util.EnumMap;
import java.util.Map;

/** Counts how often each kind of injected fault took effect in a simulated cluster. */
public final class FaultCounts {
  private final Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);

  FaultCounts() {}

  void fired(FaultKind kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  /** Returns how often this kind of fault had an effect. */
  public long of(FaultKind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
