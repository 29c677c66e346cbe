/**
 * Measures a disk's raw write-and-sync latency (the device floor) with plain file I/O, without a
 * write-ahead log.
 *
 * <pre>
 *   Probe ── ProbePlan ── Setting (ProbeMethod × size × depth)
 *      ├──── PointRun ── WriteLoop ── LogFile (the log's own system calls)
 *      └──── SustainedProbe ── ProbeSeries (the same rounds for a given time)
 *   Floor     one setting, measured in slices that can alternate with a log's slices
 *   MixedProbe ── WriteStream ── StreamWriter (several files at once, at given rates or flat out)
 * </pre>
 *
 * <p>Every return code is checked: a failed write or sync ends the probe.
 */
package org.ackmark.bench.machine.probe;
