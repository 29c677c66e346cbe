/**
 * The measuring engine under {@code run}, {@code load}, {@code tune} and {@code probe --variant}.
 * It knows neither JMH nor the commands.
 *
 * <pre>
 *   run         Worker ─▶ HostMain ─▶ JMH ─▶ HarnessState ─┐
 *   load, tune  Worker ─▶ LoadMain ────────────────────────┼─▶ Trial ─▶ Sample
 *   probe       PairedRun ─────────────────────────────────┘
 *
 *   Trial ─┬─ Warmer ───── WarmUp (how long), WarmUpRounds (the rule), ScratchLog
 *          ├─ LoadedLog ── Load ── WriterGroup, Target ── Cleaner
 *          ├─ Meter ────── UsageMeter, IterationWatch, TimeSeries
 *          └─ Watchdog
 * </pre>
 *
 * <p>A new way of sending records is a {@link org.ackmark.bench.measure.Load}. Whatever runs in a
 * window must also have run in the warm-up, or the JIT compiler works on it in the window.
 */
package org.ackmark.bench.measure;
