/**
 * Adapters for benchmarking third-party logs alongside Ackmark's own. Each library has a subpackage
 * with a {@link org.ackmark.wal.spi.LogProvider} that describes its settings and the work that the
 * adapter adds. A provider's main configuration is the fastest durable configuration for a single
 * writer. Alternative tunings and less durable configurations are instances of {@link
 * org.ackmark.peers.AlternativeConfiguration}.
 *
 * <p>All libraries are treated equally. No adapter adds a checksum, and no adapter filters the
 * records that its library returns during recovery. Files are preallocated if the library supports
 * it.
 *
 * <p>Logs with per-record callbacks use {@link org.ackmark.wal.spi.AckTracker}. Logs that offer
 * only write and sync are wrapped in a {@link org.ackmark.wal.spi.GroupedLog}.
 */
package org.ackmark.peers;
