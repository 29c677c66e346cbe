package org.ackmark.results.judge.crash;

import java.util.List;

/**
 * The root-cause analysis of a crash that violated a durability guarantee. Immutable.
 *
 * @param causes the causes, the most likely first
 * @param droppedByFile descriptions of the smallest set of writes whose loss violates the guarantee
 * @param timeline the events before the crash; absent if no calls were recorded
 * @param unexplained why no cause is named, without a full stop; absent if one is
 */
public record Diagnosis(
    List<Cause> causes, List<String> droppedByFile, Timeline timeline, String unexplained) {
  public Diagnosis {
    causes = causes == null ? List.of() : List.copyOf(causes);
    droppedByFile = droppedByFile == null ? List.of() : List.copyOf(droppedByFile);
  }

  /** Returns the causes that the crash state shows. */
  public List<Cause> proved() {
    return causes.stream().filter(Cause::proved).toList();
  }

  /** Returns the calls that only look unsafe. */
  public List<Cause> suspected() {
    return causes.stream().filter(cause -> !cause.proved()).toList();
  }
}
