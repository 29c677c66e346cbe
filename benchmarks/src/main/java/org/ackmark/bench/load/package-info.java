/**
 * Implements {@code ackmark load}, which chooses the rates of open loops. {@code tune} measures its
 * rates through the same {@link org.ackmark.bench.load.RateObserver}.
 *
 * <pre>
 *   LoadSession ── LoadPlan, LoadEstimate
 *      ├── LoadRow ── RateLadder, Rates (GivenRates, Search): choose the next rate
 *      └── RateObserver ── PastTrials: probes, stores and resumes
 *             └── LoadWindows, LoadSpace ── the engine's Runner
 * </pre>
 */
package org.ackmark.bench.load;
