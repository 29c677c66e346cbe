/**
 * Quorum configuration for a replicated key-value store: quorum sizes, acknowledgement level, and
 * the resulting guarantees.
 */
package org.ackmark.quorum;
