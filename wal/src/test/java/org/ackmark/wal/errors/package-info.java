/**
 * A full heap or stack, at any place: the log works or fails for good with that cause, never hangs,
 * and keeps what it has acknowledged.
 */
package org.ackmark.wal.errors;
