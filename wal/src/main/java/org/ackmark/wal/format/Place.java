package org.ackmark.wal.format;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Computes and verifies entry checksums for one log segment. The header checksum includes the log
 * ID, segment number and file offset, so an entry is valid only at its original location.
 *
 * <p>Not thread-safe, because it holds the scratch memory of its checksums.
 */
public final class Place {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int SUMMED_BYTES = EntryHeader.BYTES - EntryHeader.PAYLOAD_CRC;
  private static final int OFFSET_AT = SUMMED_BYTES + 3 * Long.BYTES;

  // the bytes that a header's CRC covers: bytes 4 to 40, log id, segment number, offset
  private final byte[] summed = new byte[OFFSET_AT + Long.BYTES];
  private final CRC32C crc = new CRC32C();
  private final long epoch;

  /** Creates the place for the segment that {@code header} describes. */
  public Place(SegmentHeader header) {
    this(header.logId(), header.number(), header.epoch());
  }

  Place(UUID logId, long number, long epoch) {
    LONG.set(summed, SUMMED_BYTES, logId.getMostSignificantBits());
    LONG.set(summed, SUMMED_BYTES + Long.BYTES, logId.getLeastSignificantBits());
    LONG.set(summed, SUMMED_BYTES + 2 * Long.BYTES, number);
    this.epoch = epoch;
  }

  /**
   * Completes the header that {@link EntryHeader#begin} started, for an entry that will be written
   * at {@code fileOffset} of the segment.
   *
   * @param durableLsn how far the log is known to be durable
   */
  public void seal(MemorySegment at, long offset, long durableLsn, long fileOffset) {
    at.set(EntryHeader.LONG, offset + EntryHeader.EPOCH, epoch);
    at.set(EntryHeader.LONG, offset + EntryHeader.DURABLE_LSN, durableLsn);
    at.set(EntryHeader.INT, offset + EntryHeader.HEADER_CRC, headerCrc(at, offset, fileOffset));
  }

  /**
   * Whether {@code at} holds a valid header of this segment's epoch at {@code offset}. Does not
   * check the payload.
   *
   * @param at holds at least {@link EntryHeader#BYTES} bytes from {@code offset}
   */
  public boolean headerCounts(MemorySegment at, long offset, long fileOffset) {
    EntryType type = EntryHeader.type(at, offset);
    if (type == null || EntryHeader.epoch(at, offset) != epoch) {
      return false; // this rejects nearly every wrong offset without a checksum
    }
    int length = EntryHeader.payloadBytes(at, offset);
    boolean bounded =
        type == EntryType.RECORD
            ? length > 0 && length <= EntryHeader.MAX_PAYLOAD_BYTES
            : length == 0;
    return bounded
        && at.get(EntryHeader.INT, offset + EntryHeader.HEADER_CRC)
            == headerCrc(at, offset, fileOffset);
  }

  /** Whether {@code payload} belongs to the valid header at {@code offset}. */
  public boolean payloadCounts(MemorySegment at, long offset, ByteBuffer payload) {
    crc.reset();
    crc.update(payload);
    return (int) crc.getValue() == EntryHeader.payloadCrc(at, offset);
  }

  private int headerCrc(MemorySegment at, long offset, long fileOffset) {
    long from = offset + EntryHeader.PAYLOAD_CRC;
    MemorySegment.copy(at, ValueLayout.JAVA_BYTE, from, summed, 0, SUMMED_BYTES);
    LONG.set(summed, OFFSET_AT, fileOffset);
    crc.reset();
    crc.update(summed, 0, summed.length);
    return (int) crc.getValue();
  }
}
