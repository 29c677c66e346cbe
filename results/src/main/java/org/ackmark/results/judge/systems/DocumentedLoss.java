package org.ackmark.results.judge.systems;

import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Terms;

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

  /** Returns the stored form of a bound. It keeps no limit in bytes, which runs do not count. */
  public static DocumentedLoss of(String text, LossBound bound, boolean damages, String source) {
    Long commits = bound.commits() == LossBound.UNLIMITED ? null : bound.commits();
    return new DocumentedLoss(
        text, commits, bound.isNothing() ? null : bound.nsOrNull(), damages, source);
  }

  /** Returns the documented limit in commits or in time. */
  public LossBound bound() {
    return LossBound.of(mostCommits, mostNs, null);
  }

  /** Returns the documented loss in a word or two. */
  public String words() {
    return damages ? Terms.TOTAL_LOSS : bound().cell();
  }

  /** Returns the documented loss as a predicate, such as {@code may lose 2 s of commits}. */
  public String predicate() {
    String loss = bound().isNothing() ? "should lose nothing" : "may lose " + amount();
    return damages ? loss + ", and risks corruption" : loss;
  }

  private String amount() {
    if (bound().isLimited()) {
      return bound().inWords() + (mostNs == null ? "" : " of commits");
    }
    return text.equals("writeback")
        ? "unsynced data"
        : text.replaceFirst("^all(?= since|$)", "everything");
  }

  /**
   * Returns whether a run lost more than this. A torn write was never acknowledged, and a system
   * that does not start may only need a repair, so neither counts.
   */
  boolean isExceededBy(RunLoss run) {
    return run.wrong() > 0 && !damages || !bound().allows(run.lostCommits(), run.lostNs(), 0);
  }
}
