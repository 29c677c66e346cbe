package org.ackmark.results.history;

/**
 * A statistically significant shift (change point) in a metric's history. Immutable.
 *
 * @param percent the change of the mean from the level before to the level after
 * @param meanBefore mean over the runs since the previous change
 * @param meanAfter mean over the runs up to the next change
 * @param p p value of Student's t test between the two levels
 */
public record Change(
    String runBefore,
    String runAfter,
    double percent,
    double meanBefore,
    double meanAfter,
    double p,
    boolean worse) {}
