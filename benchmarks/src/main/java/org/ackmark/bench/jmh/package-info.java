/**
 * The JMH benchmarks. The same benchmark code measures every log variant and every third-party log.
 *
 * <pre>
 *   LogBenchmark    one JMH thread per writer        ─┐
 *   StoreBenchmark  the same over the store          ─┼─ HarnessState ── Trial
 *   LoopBenchmark   all other kinds of writers       ─┘
 *   RecoveryBenchmark, SnapshotBenchmark (single shot)
 * </pre>
 *
 * <p>The JVM receives its task as an {@link org.ackmark.bench.measure.Assignment}. It returns the
 * metrics as JMH's secondary results ({@link org.ackmark.bench.jmh.MeterProfiler}) and as histogram
 * files. Latency is never taken from JMH's own samples. The trial warms up in JMH's set-up, and one
 * short warm-up iteration of JMH follows.
 *
 * <h2>Turns</h2>
 *
 * <p>A run that compares builds measures several logs in alternation, each in its own JVM, in
 * slices of 100 ms. If the speed of a device varies from second to second, each log gets the same
 * share of fast and slow moments. Their ratio can then be separated from the noise with far fewer
 * blocks than if they ran one after another.
 *
 * <pre>
 *   TimeSliceCoordinator (the run)  &lt;--ready--  TimeSliceRunner (a fork, warm and idle)
 *                        --begin--&gt;                  to all, when all are ready
 *                        ---go----&gt;  Slices.begin    one at a time, in mirrored and shifted order
 *                        &lt;--done---  Slices.end
 * </pre>
 *
 * <p>They exchange lines of text over a Unix domain socket. Alternating short slices is the idea of
 * paired ("duet") benchmarking: Bulej and others, "Duet Benchmarking: Improving Measurement
 * Accuracy in the Cloud" (ICPE 2020). Here the logs take turns instead of running at the same time,
 * because they would queue behind each other on the device.
 */
package org.ackmark.bench.jmh;
