/**
 * An in-memory {@link java.nio.file.FileSystem} that simulates power loss in unit tests. The entry
 * point is {@link org.ackmark.powerloss.PowerLossFileSystem}.
 *
 * <p>The underlying disk is {@link org.ackmark.wal.sim.SimDisk}; {@link org.ackmark.wal.sim}
 * describes its crash model. Depends only on {@code ackmark-wal}.
 */
package org.ackmark.powerloss;
