package org.ackmark.results.judge.compare;

/**
 * The verdict on a measured performance change, such as "regressed" or "same". Changes within a
 * tolerance margin are treated as negligible.
 */
public enum ChangeKind {
  /** The whole interval is worse by more than the margin, and chance is ruled out. */
  REGRESSED,
  /** The whole interval is better by more than the margin, and chance is ruled out. */
  IMPROVED,
  /** The whole interval is within the margin, so no relevant change occurred. */
  SAME,
  /** None of the others: more blocks or a quieter machine are needed. */
  INCONCLUSIVE
}
