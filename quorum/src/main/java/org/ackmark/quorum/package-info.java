/**
 * Quorum configuration for a replicated key-value store: quorum sizes, acknowledgement level, and
 * the resulting guarantees.
 *
 * <p>Applications use {@link org.ackmark.quorum.log.QuorumWal} for a replicated log, with the
 * transports of {@code tcp} or {@code net}. {@code register} is another replicated store. {@code
 * sim} runs replicas in a simulation, and {@code check} checks their histories.
 */
package org.ackmark.quorum;
