package org.ackmark.results.model;

import java.util.List;
import java.util.Optional;

/**
 * A fault injected into one replica during a benchmark. An observation's rate and latency cover the
 * whole window, so tables show its {@linkplain FaultPhase phases} instead. Immutable.
 *
 * @param kind {@code slow}, {@code down}, or {@code back} for a replica that goes down and returns
 */
public record Fault(String kind) {
  /** The parameter that names the fault; a point without it had none. */
  public static final String PARAMETER = "fault";

  /** The metric for the start of the fault, relative to the start of the measured time. */
  public static final String AT_NS = "faultAtNs";

  /** The metric for the end of the fault; absent if the fault lasted to the end. */
  public static final String BACK_AT_NS = "backAtNs";

  private static final List<String> KINDS = List.of("slow", "down", "back");

  /** Returns the fault of a point; empty if it had none. */
  public static Optional<Fault> of(Point point) {
    return point.params().text(PARAMETER).map(Fault::new);
  }

  /** Returns a phrase that can follow "with", such as {@code one replica slow}. */
  public String words() {
    return switch (kind) {
      case "slow", "down" -> "one replica " + kind;
      case "back" -> "one replica down, then back";
      default -> "fault " + kind;
    };
  }

  /** Returns the sort position of this fault; kinds unknown to this version come last. */
  public int order() {
    int known = KINDS.indexOf(kind);
    return known < 0 ? KINDS.size() : known;
  }
}
