/**
 * Open-loop load tests: records are sent on a fixed schedule, however fast the log responds, and
 * latency is measured from the scheduled send time.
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
