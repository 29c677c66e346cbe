/**
 * Aggregates the repeated measurements of each benchmark configuration into one value per metric.
 * Comparisons between builds are in the {@code compare} package.
 */
package org.ackmark.results.judge.summary;
