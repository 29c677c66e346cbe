/**
 * Logs of other projects, to be measured beside Ackmark's own: one package for each, with a {@link
 * org.ackmark.wal.spi.LogProvider} that names its settings and what its adapter adds. A provider's
 * own setting is the durable one that is fastest for a lone writer. Its tunings and weaker settings
 * are each an {@link org.ackmark.peers.OtherSetting}.
 *
 * <p>All are treated alike. No adapter adds a checksum, or drops a record that its library returns.
 * Files are prepared where the library has a way to do so.
 *
 * <p>A log that calls back for each record reports to {@link org.ackmark.peers.Receipts}. One that
 * can only write and sync becomes a {@link org.ackmark.peers.GroupedLog}.
 */
package org.ackmark.peers;
