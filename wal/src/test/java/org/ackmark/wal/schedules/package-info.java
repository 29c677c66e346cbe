/**
 * Searches orders of threads in the log and the store, on the simulated disk.
 *
 * <p>Fray runs one thread at a time, in virtual time, and {@code StallingScheduler} decides at each
 * lock, park and volatile access which one is next. A seed decides the variant, what the callers do
 * (a {@code Scenario}) and the order, so the same seed repeats a failure. Because only one thread
 * runs, plain fields and collections are safe here, and add no steps.
 *
 * <p>Not searched: reorderings by the processor, virtual threads, and the futex on which groups of
 * eight or more threads sleep.
 */
package org.ackmark.wal.schedules;
