/**
 * Implements the {@code ackmark run} command, which checks the machine, runs benchmarks and prints
 * a table of results. A run consists of rounds, called blocks, each of which measures every
 * configuration once. The command {@code doctor} is also here, because it shares the code that
 * plans a run.
 *
 * <pre>
 *   RunSession (an Experiment) ── RunPlan (profile, schedule, estimate, third-party logs)
 *      ├── BlockProbe (measures raw disk latency before and after each round)
 *      ├── RunWindows, LogSpace ── the engine's Runner
 *      ├── BlockRecord ── ObservationLog (save each result, check it after the round)
 *      └── ProgressLine
 * </pre>
 *
 * <p>ARCHITECTURE.md follows a value from here to its cell in the table.
 *
 * <p>Each measurement, called an observation, is one run of JMH in a newly forked or a reused JVM
 * ({@code JvmReuse}). When several Ackmark builds are compared, their JVMs are alive at the same
 * time and take turns in short time slices.
 */
package org.ackmark.bench.run;
