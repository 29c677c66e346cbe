package org.ackmark.results.systems;

import org.ackmark.results.Checks;
import org.ackmark.results.Quantities;

/**
 * The acknowledged commits that a power loss may destroy, according to a system's documentation.
 * Immutable.
 *
 * @param text the loss as the documentation words it, such as {@code 600ms} or {@code writeback}
 * @param mostCommits the maximum number of lost commits; absent if there is no such limit
 * @param mostNs the maximum time span of lost commits; absent if there is no such limit
 * @param damages whether the files may be damaged beyond repair
 * @param source where it is stated
 */
public record DocumentedLoss(
    String text, Long mostCommits, Long mostNs, boolean damages, String source) {
  public DocumentedLoss {
    Checks.text("text", text);
    Checks.atLeast(0, "mostCommits", mostCommits);
    Checks.atLeast(0, "mostNs", mostNs);
    Checks.text("source", source);
  }

  /** Returns the documented loss in a word or two. */
  public String words() {
    if (damages) {
      return "all data";
    }
    if (mostCommits != null) {
      return mostCommits == 0 ? "nothing" : Quantities.count(mostCommits, "commit");
    }
    return mostNs == null ? "anything" : Quantities.exactTime(mostNs);
  }

  /** Returns whether the documentation states a limit in commits or in time. */
  public boolean limits() {
    return mostCommits != null || mostNs != null;
  }

  /** Returns whether a run lost more than this. */
  boolean isExceededBy(RunLoss run) {
    return run.damaged() > 0 && !damages
        || mostCommits != null && run.lostCommits() > mostCommits
        || mostNs != null && run.lostNs() > mostNs;
  }
}
