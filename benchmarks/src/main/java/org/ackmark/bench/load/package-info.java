/**
 * The open loop: records are sent at times that are fixed beforehand, whatever the log does, and
 * are timed from then on.
 *
 * <pre>
 *   LoadSession ── LoadPlan, doctor, files of the run
 *      ├── Rates (GivenRates, Search): which rate comes next
 *      └── RateObserver ── RateRunner ── LoadMain, in a worker ── Trial
 *             └── LoadMetrics, RateVerdict        OpenLoad ── OpenLoop, InFlight
 *                                                 MachineWatch, WatchedDisk ── Attribution
 * </pre>
 *
 * <p>This avoids coordinated omission (G. Tene, wrk2): a loop that waits for a stalled log sends
 * nothing meanwhile, and so hardly measures the stall. Here every record that was due during the
 * stall counts with the time that it waited.
 */
package org.ackmark.bench.load;
