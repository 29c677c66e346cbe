/**
 * Open-loop load tests: records are sent on a fixed schedule, however fast the log responds, and
 * latency is measured from the scheduled send time.
 *
 * <pre>
 *   LoadSession ── LoadPlan, environment checks, result files
 *      ├── LoadRow ── RateLadder, Rates (GivenRates, Search): choose the next rate
 *      └── RateObserver ── RateRunner ── LoadMain, in a worker ── Trial
 *             └── LoadMetrics, RateVerdict        OpenLoad ── OpenLoop, InFlight
 *                                                 MachineWatch, WatchedDisk ── Attribution
 * </pre>
 *
 * <p>The fixed schedule avoids coordinated omission (G. Tene, wrk2). A load generator that waits
 * for each response sends nothing while the log is stalled, so the stall barely appears in its
 * results. Here, every record that was due during the stall is counted, and its latency includes
 * the time that it waited to be sent.
 */
package org.ackmark.bench.load;
