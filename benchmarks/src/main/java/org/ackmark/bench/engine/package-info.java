/**
 * Turns a point and a window into an observation, for {@code run}, {@code load} and {@code tune}.
 * Those commands only choose the next {@link org.ackmark.bench.engine.Window}.
 *
 * <pre>
 *                                  this JVM           worker JVM
 *   Window ─▶ Runner ─▶ ReadyWindow ─┬─ JmhLoop ── HostMain ── JMH ───────┬─ Trial
 *                                    └─ RateLoop ─ LoadMain ── WatchedLoad ┘
 *   Observation ◀─ ObservationFactory ◀─ Attempt (ObservationAttempt, LoadMetrics)
 * </pre>
 *
 * <p>{@link org.ackmark.bench.engine.Pace} predicts the rate and the bytes of a point, for dry runs
 * and time limits.
 */
package org.ackmark.bench.engine;
