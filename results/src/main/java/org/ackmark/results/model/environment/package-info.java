/**
 * Describes the benchmark machine and its target directories, as reported by the kernel and the
 * JVM, and hashes the stable properties into a fingerprint. A property that could not be read is
 * absent, never guessed.
 */
package org.ackmark.results.model.environment;
