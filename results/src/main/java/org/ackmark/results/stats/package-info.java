/**
 * Statistical estimators, confidence intervals, significance tests and power analysis.
 *
 * <pre>
 *   paired blocks       SignedRank, SignFlip, Power
 *   unpaired values     RankSum
 *   a few sessions      SessionSpread
 *   several tests       Holm
 *   yes or no           BinomialShare
 *   a long series       ChangePoints
 * </pre>
 *
 * Everything here is a pure, thread-safe function: the same numbers and the same seed give the same
 * answer. Numbers that are not finite, and samples that are too small for a method, are rejected
 * with {@link IllegalArgumentException}. The package knows nothing of runs.
 *
 * <p>The tests compare with values of SciPy, NumPy, exact fractions and Apache Otava, which {@code
 * src/test/golden/stats.py} and {@code change_points.py} beside it compute.
 */
package org.ackmark.results.stats;
