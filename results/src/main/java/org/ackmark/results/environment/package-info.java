/**
 * The machine of a run: the facts that the kernel and the JVM report, also for each target
 * directory, and a fingerprint of the stable ones. A fact that could not be read is absent, never
 * guessed.
 */
package org.ackmark.results.environment;
