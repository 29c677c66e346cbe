/**
 * The JMH benchmarks. The same benchmark code measures every log variant and every third-party log.
 *
 * <pre>
 *   LogBenchmark    one JMH thread per writer        ─┐
 *   StoreBenchmark  likewise, for a key-value store  ─┼─ HarnessState ── Trial
 *   LoopBenchmark   all other kinds of writers       ─┘
 *   RecoveryBenchmark, SnapshotBenchmark (single shot)
 *   TradeoffBenchmark  the rows of tradeoffs in plain JMH, without a Trial
 * </pre>
 *
 * <p>A benchmark JVM receives its parameters as an {@link org.ackmark.bench.measure.Assignment}. It
 * returns the metrics as JMH's secondary results ({@link org.ackmark.bench.jmh.MeterProfiler}) and
 * as histogram files. Latency is never taken from JMH's own samples. The log is warmed up during
 * JMH's set-up phase, after which JMH runs one short warm-up iteration of its own.
 *
 * <h2>Time slices</h2>
 *
 * <p>When several builds of Ackmark are compared, the log of each build runs in its own JVM, and
 * the JVMs take turns in time slices of 100 ms. If the speed of a device varies from second to
 * second, each log gets the same share of fast and slow moments. A difference between the logs can
 * then be distinguished from noise with far fewer repetitions than if the logs were measured one
 * after another.
 *
 * <pre>
 *   TimeSliceCoordinator      TimeSliceRunner (one in each benchmark JVM)
 *                 &lt;--ready--  the log is warmed up and idle
 *                 --begin--&gt;  sent to all JVMs when all of them are ready
 *                 ---go----&gt;  sent to one JVM at a time, to start its time slice
 *                 &lt;--done---  the time slice has ended
 * </pre>
 *
 * <p>The order of the JVMs is reversed in every second round, and rotated after each pair of
 * rounds. The messages are sent as lines of text over a Unix domain socket. Alternating short
 * slices is the idea of paired ("duet") benchmarking: Bulej and others, "Duet Benchmarking:
 * Improving Measurement Accuracy in the Cloud" (ICPE 2020). Here the logs take turns instead of
 * running at the same time, because they would queue behind each other on the device.
 */
package org.ackmark.bench.jmh;
