package org.ackmark.results.judge.history;

/**
 * A statistically significant shift (change point) in a metric's history. Immutable.
 *
 * @param percent the change from {@code meanBefore} to {@code meanAfter}
 * @param meanBefore mean over the runs since the previous change
 * @param meanAfter mean over the runs up to the next change
 * @param p the p value of Student's t test between the runs before and after the change
 */
public record Change(
    String runBefore,
    String runAfter,
    double percent,
    double meanBefore,
    double meanAfter,
    double p,
    boolean worse) {}
