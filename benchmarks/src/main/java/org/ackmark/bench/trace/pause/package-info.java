/**
 * Pauses a program just before chosen system calls, so that a test can act between any two calls.
 *
 * <pre>
 *   CallGate.start ─▶ Seccomp filter ─▶ Supervisor ─▶ handler ─▶ the call runs, unchanged
 *                     inherited by all  one for each  PausedCall
 *                     descendants       program
 * </pre>
 *
 * <p>This uses seccomp_unotify(2), and needs neither root nor tracefs. Unlike ptrace, it leaves the
 * program free to use a debugger or a sanitizer. The price is that a signal whose handler lacks
 * {@code SA_RESTART} makes a paused call fail with {@code EINTR}. From Linux 5.19 on, that is
 * possible only in the first microseconds of a pause.
 */
package org.ackmark.bench.trace.pause;
