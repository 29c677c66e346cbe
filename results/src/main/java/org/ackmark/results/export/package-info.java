/**
 * Exports runs in the formats of other tools, with one class for each format.
 *
 * <pre>
 *   jmh       the array of JMH, for its viewers and plugins
 *   benchfmt  the Go benchmark format, for benchstat
 *   bmf       Bencher Metric Format
 *   gha       the two custom files of github-action-benchmark
 *   otava     CSV for Apache Otava: a row for each run
 * </pre>
 *
 * <p>All are built from the observations, so failed or disturbed measurements can be excluded, one
 * compared build can be selected, and every benchmark has a unique name. A run's {@code jmh.json}
 * is different: it is JMH's own output for all forks of all builds, whatever their status, and is
 * never changed.
 *
 * <p>The table of ranked disks is exported here too, as CSV, JSON and Markdown.
 */
package org.ackmark.results.export;
