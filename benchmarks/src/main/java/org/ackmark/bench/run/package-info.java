/**
 * The command {@code ackmark run}, from its first check to its table, and the commands that plan a
 * run too: {@code calibrate} and {@code doctor}.
 *
 * <pre>
 *   RunSession (an Experiment) ── RunPlan (profile, schedule, estimate, foreign logs)
 *      ├── BlockProbe (device floors before and after each block)
 *      ├── ObservationRunner ── LogFiles, JmhFork (one JVM)
 *      ├── BlockRecord ── ObservationLog (appended as they end, judged when their block ends)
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
 * several arms live at once and take turns.
 */
package org.ackmark.bench.run;
