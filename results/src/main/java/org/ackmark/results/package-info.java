/**
 * The data model of a benchmark run, with the same field names and units as the result files:
 * {@link org.ackmark.results.Run}, {@link org.ackmark.results.Observation} and their parts. {@link
 * org.ackmark.results.Quantities} formats their values for people.
 *
 * <p>The packages of this module form layers. Each package in the following list may depend on this
 * root package and on the packages above it in the list.
 *
 * <pre>
 * Basics
 *   text          terminal styles, wrapping, columns, footnotes
 *   stats         estimates, intervals and tests over plain numbers
 *   environment   the machine, and the fingerprint of its stable facts
 *   verdict       the evidence that a pass needs
 * Storage
 *   json          strict reading, deterministic writing, redaction
 *   latency       histograms and their files
 *   jmh           JMH's own result files
 *   files         the directory of a run, and archives of runs
 * Results of one run
 *   summary       medians of repeated measurements
 *   crash         the losses in crash tests
 *   systems       performance and data loss of storage systems
 *   tune          the result of a tuning run
 *   watch         how a running program wrote and synced its files
 *   answer        which log to use for each guarantee
 *   sweep         the rows along what the user varied
 *   tradeoff      cost beside loss, and the advice
 * Results of several runs or builds
 *   baseline      sets of reference runs
 *   compare       comparison of two builds, with a verdict
 *   history       runs over time, and their change points
 *   machines      disks, ranked
 * Output
 *   table         the table of a run, for a terminal
 *   export        the formats of other tools
 *   ci            regression reports for CI servers
 *   report        the HTML report
 * </pre>
 *
 * <p>This package depends only on Jackson's annotations and tree model. It refers to log
 * implementations only by name. Every record is immutable and thread-safe. Where the documentation
 * calls a field "absent", its value is null. An absent value is never written as zero.
 */
package org.ackmark.results;
