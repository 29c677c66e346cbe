/**
 * Measures one log inside one JVM, for {@code run}, {@code load}, {@code tune} and {@code probe
 * --variant}. It depends on neither JMH nor the commands.
 *
 * <pre>
 *   run         Worker ─▶ HostMain ─▶ JMH ─▶ HarnessState ─┐
 *   load, tune  Worker ─▶ LoadMain ────────────────────────┼─▶ Trial ─▶ Sample
 *   probe       PairedRun ─────────────────────────────────┘
 *
 *   Trial ─┬─ Warmer ───── WarmUp, WarmUpRounds, ScratchLog
 *          ├─ LoadedLog ── Load ── WriterGroup, Target ── Cleaner
 *          ├─ Meter ────── UsageMeter, IterationWatch, TimeSeries
 *          └─ Watchdog
 * </pre>
 *
 * <p>To add a way of sending records, implement {@link org.ackmark.bench.measure.Load}. All
 * measured code must also run during the warm-up. Otherwise that code would be JIT-compiled during
 * the measurement.
 */
package org.ackmark.bench.measure;
