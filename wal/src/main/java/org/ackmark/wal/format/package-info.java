/**
 * Defines the on-disk format of log files. Field offsets are confined to this package.
 *
 * <p>A log is a directory of numbered segment files. A segment is a {@link
 * org.ackmark.wal.format.SegmentHeader} followed by entries; an entry is a {@link
 * org.ackmark.wal.format.EntryHeader} followed by its payload, padded to 8 bytes. All integers are
 * little-endian. {@code wal/FORMAT.md} lists the fields and has an example in bytes, which a test
 * compares with the code.
 *
 * <p>Depends only on the JDK.
 */
package org.ackmark.wal.format;
