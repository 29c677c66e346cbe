/**
 * The {@code ackmark run} command, from the environment checks to the result table. Also contains
 * {@code calibrate} and {@code doctor}, which use the same run planning.
 *
 * <pre>
 *   RunSession (an Experiment) ── RunPlan (profile, schedule, estimate, third-party logs)
 *      ├── BlockProbe (device floors before and after each block)
 *      ├── ObservationRunner ── LogFiles, JmhFork (one JVM)
 *      ├── BlockRecord ── ObservationLog (appended as they end, checked when their block ends)
 *      └── ProgressLine
 * </pre>
 *
 * <p>A value in the table is produced in these steps:
 *
 * <pre>
 *   in its JVM    WriterOperation, CallbackLoad   time each commit
 *                 Meter                           adds up an iteration
 *                 MeterProfiler                   gives the sums to JMH, writes the times to .hlog
 *   out of it     JmhFork                         reads JMH's result
 *                 ObservationRunner               takes the percentiles from .hlog, not from JMH
 *                 ObservationAttempt              makes an observation of both
 *                 BlockRecord                     completes it at the end of its block
 *                 Summary                         takes the medians over the blocks
 *                 Section, Cells, Grid            print the row
 * </pre>
 *
 * <p>One observation is one JMH run, in a fork or in a reused JVM ({@code JvmReuse}). The forks of
 * compared builds exist concurrently and alternate in time slices.
 */
package org.ackmark.bench.run;
