package org.ackmark.results.model;

import java.util.stream.Stream;

/**
 * A service-level objective that a benchmark run tested, and whether it was met.
 *
 * @param subject what was measured: a variant, with its replication if it has one
 * @param bounds the requested bounds, such as {@code p99<2ms}
 * @param outcome whether it is met
 * @param highestPerSecond the highest rate that meets it; absent if none was found
 * @param sentence the outcome and its reason, in words
 */
public record Objective(
    String subject, String bounds, Outcome outcome, Long highestPerSecond, String sentence) {

  public enum Outcome implements Labelled {
    MET,
    /** The measurements neither confirm nor refute it. */
    INCONCLUSIVE,
    /** The measurements show that it is not met. */
    NOT_MET;

    /** Returns the worst of the outcomes, or {@link #MET} if there are none. */
    public static Outcome ofAll(Stream<Outcome> outcomes) {
      return outcomes.max(Outcome::compareTo).orElse(MET);
    }
  }

  public Objective {
    Checks.text("subject", subject);
    Checks.text("bounds", bounds);
    Checks.present("outcome", outcome);
    Checks.text("sentence", sentence);
    if ((outcome == Outcome.MET) != (highestPerSecond != null)) {
      throw new IllegalArgumentException(
          "outcome " + outcome.label() + " with highestPerSecond=" + highestPerSecond);
    }
  }
}
