/**
 * Statistical estimators, confidence intervals, significance tests and power analysis.
 *
 * <pre>
 *   paired values       SignedRank, SignFlip, Power
 *   unpaired values     RankSum
 *   a few runs          SessionSpread
 *   several tests       Holm
 *   yes or no           BinomialShare
 *   a long series       ChangePoints
 *   its latest run      NightlyRule, Nights
 * </pre>
 *
 * Everything here is a pure, thread-safe function: the same numbers and the same seed give the same
 * answer. Numbers that are not finite, and samples that are too small for a method, are rejected
 * with {@link IllegalArgumentException}. The package works on plain numbers and does not depend on
 * the benchmark data model.
 *
 * <p>The unit tests check the results against reference values from SciPy, NumPy, Apache Otava and
 * exact rational arithmetic. The scripts {@code stats.py} and {@code change_points.py} in {@code
 * src/test/golden} generate those values.
 */
package org.ackmark.results.stats;
