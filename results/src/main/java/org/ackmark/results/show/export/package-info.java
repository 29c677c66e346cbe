/**
 * Exports runs in the formats of other tools, with one class for each format.
 *
 * <pre>
 *   jmh       JMH's JSON format, for its viewers and plugins
 *   benchfmt  the Go benchmark format, for benchstat
 *   bmf       Bencher Metric Format
 *   gha       the two custom files of github-action-benchmark
 *   otava     CSV for Apache Otava: a row for each run
 * </pre>
 *
 * <p>Every export is built from Ackmark's own measurement records. These records identify each
 * measurement's status, build and configuration. This lets an export omit failed or unreliable
 * measurements, select one build, and give every benchmark a unique name.
 *
 * <p>The {@code jmh.json} file in a run's directory is not an export. It is JMH's unfiltered output
 * for all builds.
 *
 * <p>Text, Markdown and CSV show a whole stored result of any kind. The table of ranked disks is
 * exported here too.
 */
package org.ackmark.results.show.export;
