/**
 * Arranges the rows of a run along what its user varied. {@code Axes} lists what can vary, {@code
 * SweepFinder} chooses the axis and builds the {@code Sweep}, and {@code SweepSentences} states the
 * result. The table and the chart of a sweep read only the {@code Sweep}.
 */
package org.ackmark.results.judge.sweep;
