/**
 * Runs a program step by step, where a step is a system call that changes or syncs a file.
 *
 * <p>Many bugs are exposed only for the microseconds between two calls, which a crash at a random
 * time misses. {@link Stepper} pauses the program before each {@link Step}, and a test then does
 * what could also happen by chance:
 *
 * <pre>
 * during a pause                   finds, for example
 * the journal is committed         a truncated or renamed file without its data
 * all files are written back       two writes that are valid only together
 * only one file is written back    a commit marker that is ahead of its data
 * the program is killed            a lock file that blocks the next start
 * the disk is filled               an ignored short write
 * </pre>
 *
 * <p>The real file system produces every state, so none is impossible.
 */
package org.ackmark.bench.crash.step;
