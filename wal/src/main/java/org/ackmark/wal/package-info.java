/**
 * A write-ahead log whose variants differ in when they sync. Start with {@link
 * org.ackmark.wal.Wal}.
 *
 * <pre>{@code
 * try (Wal wal = Wal.open(Path.of("data"), WalOptions.of(Variant.GROUP))) {
 *   long lsn = wal.append(ByteBuffer.wrap(record)); // copied, but not durable yet
 *   wal.commit(lsn); // blocks until the record survives a power loss
 * }
 * }</pre>
 *
 * <p>Each record gets a log sequence number (LSN), beginning at 1. {@code commit} waits until the
 * record is as safe as the {@link org.ackmark.wal.Variant} promises; {@link
 * org.ackmark.wal.Guarantee} names the failures that it then survives. Opening a log recovers it,
 * and {@code replay} reads its records. If the device fails, the log throws {@link
 * org.ackmark.wal.WalFailedException} until it is closed, and never retries a sync.
 *
 * <p>These packages are meant for applications:
 *
 * <ul>
 *   <li>this one, for the log and its {@link org.ackmark.wal.WalOptions}
 *   <li>{@link org.ackmark.wal.store}, for the key-value store and for backups
 *   <li>{@link org.ackmark.wal.spi}, to benchmark and crash-test a log of your own
 *   <li>{@link org.ackmark.wal.sim}, to test on a simulated disk
 *   <li>{@link org.ackmark.wal.io}, for disks and their exceptions
 * </ul>
 *
 * <p>The module exports only these. Its other packages are internal, and may change in any release.
 */
package org.ackmark.wal;
