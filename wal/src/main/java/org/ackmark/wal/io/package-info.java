/**
 * The files below a log. A {@link org.ackmark.wal.io.Disk} is one log's directory, and a {@link
 * org.ackmark.wal.io.LogFile} is a file in it. You need them only to open a log on another disk
 * than a path, such as a simulated one, or one that you wrap in a {@link
 * org.ackmark.wal.io.ForwardingDisk} to count or delay its calls.
 *
 * <pre>{@code
 * Disk disk = new PosixDisk(Path.of("data")); // what Wal.open(Path, WalOptions) does
 * try (Wal wal = Wal.open(disk, WalOptions.of(Variant.GROUP))) {
 *   wal.commit(wal.append(ByteBuffer.wrap(record)));
 * }
 * }</pre>
 *
 * <p>A file's data is durable after its own sync, and its name after {@link
 * org.ackmark.wal.io.Disk#sync}. {@link org.ackmark.wal.io.FileMethod} says by which system calls a
 * file is written and synced.
 *
 * <p>Applications may also catch this package's exceptions, such as {@link
 * org.ackmark.wal.io.LogLockedException}.
 */
package org.ackmark.wal.io;
