/**
 * Sends records on a fixed schedule, however fast the log responds, and times each from its
 * scheduled send time.
 *
 * <p>The fixed schedule avoids coordinated omission (G. Tene, wrk2). A load generator that waits
 * for each response sends nothing while the log is stalled, so the stall barely appears in its
 * results. Here, every record that was due during the stall is counted, and its latency includes
 * the time that it waited to be sent.
 */
package org.ackmark.bench.measure.open;
