/**
 * Aggregates the repeated measurements of each benchmark configuration into one value per metric.
 * Comparisons between builds are in the {@code compare} package.
 *
 * <p>{@link org.ackmark.results.judge.summary.Bottleneck} names the limit of a measurement from its
 * stored values, which {@code ResourceUse} gathers as the use of CPUs, disk and network. {@code
 * BottleneckText} words it.
 */
package org.ackmark.results.judge.summary;
