package org.ackmark.wal.format;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The header in the first block of a log segment file. It is written and synced before the file is
 * renamed to its final name.
 *
 * <pre>
 *   0        8         12          16               32        40
 *   +--------+---------+-----------+----------------+---------+
 *   | magic  | version | run align | log id         | number  |
 *   +--------+---------+-----------+----------------+---------+
 *   | previous number  | epoch     | kept LSN       | low-water LSN |
 *   +------------------+-----------+----------------+---------------+
 *   40                 48          56               64              72
 *   +--------+---------+-------------+--------+
 *   | CRC32C |  zeros  | durable LSN | CRC32C |  zeros to 4096
 *   +--------+---------+-------------+--------+
 *   72       76        80            88       92
 * </pre>
 *
 * <p>The second checksum covers all bytes before it. The durable LSN and the second checksum are
 * optional: both are written as zero if the durable LSN equals the kept LSN (the last LSN retained
 * when the log was opened or truncated). A reader that ignores these two fields can still read the
 * log, but has less information about which records were durable.
 *
 * @param logId the log's identity; a segment of another log is refused
 * @param number the segment's number. Numbers increase, and a number is reused only if its segment
 *     never held a valid record
 * @param previousNumber number of the segment that was being written when this one was made; 0 for
 *     none
 * @param epoch the epoch in which this segment was created; a new epoch begins whenever the log is
 *     opened or its tail is truncated
 * @param keptLsn the last LSN that this epoch retains from older epochs; the same in all its
 *     segments
 * @param lowWaterLsn the low-water mark (the first LSN that the log keeps) when this segment was
 *     made
 * @param runAlignmentBytes the alignment of each write's file offset: the disk's block size with
 *     direct I/O, and otherwise 8
 * @param durableLsn how far the log was durable when this epoch began; at least {@code keptLsn},
 *     and higher if the epoch's first segment holds copies of older records
 */
public record SegmentHeader(
    UUID logId,
    long number,
    long previousNumber,
    long epoch,
    long keptLsn,
    long lowWaterLsn,
    int runAlignmentBytes,
    long durableLsn) {

  /** Number of bytes before the first entry: one block of any device. */
  public static final int BYTES = 4096;

  /** The version that this code writes and the only one it reads. */
  public static final int VERSION = 1;

  /** {@code ACKMARK1} in ASCII. */
  static final long MAGIC = 0x314b_5241_4d4b_4341L;

  private static final int MAGIC_AT = 0;
  private static final int VERSION_AT = MAGIC_AT + Long.BYTES;
  private static final int ALIGNMENT_AT = VERSION_AT + Integer.BYTES;
  private static final int LOG_ID_AT = ALIGNMENT_AT + Integer.BYTES;
  private static final int NUMBER_AT = LOG_ID_AT + 2 * Long.BYTES;
  private static final int PREVIOUS_AT = NUMBER_AT + Long.BYTES;
  private static final int EPOCH_AT = PREVIOUS_AT + Long.BYTES;
  private static final int KEPT_AT = EPOCH_AT + Long.BYTES;
  private static final int LOW_WATER_AT = KEPT_AT + Long.BYTES;
  private static final int CRC_AT = LOW_WATER_AT + Long.BYTES;
  private static final int DURABLE_AT = CRC_AT + Long.BYTES;
  private static final int DURABLE_CRC_AT = DURABLE_AT + Long.BYTES;

  /** Creates the header of an epoch that keeps everything that was durable when it began. */
  public SegmentHeader(
      UUID logId,
      long number,
      long previousNumber,
      long epoch,
      long keptLsn,
      long lowWaterLsn,
      int runAlignmentBytes) {
    this(logId, number, previousNumber, epoch, keptLsn, lowWaterLsn, runAlignmentBytes, keptLsn);
  }

  /** Returns a copy with another number. */
  public SegmentHeader withNumber(long value) {
    return new SegmentHeader(
        logId, value, previousNumber, epoch, keptLsn, lowWaterLsn, runAlignmentBytes, durableLsn);
  }

  /** Returns the header of the next segment in the same epoch. */
  public SegmentHeader next(long lowWater) {
    return new SegmentHeader(
        logId, number + 1, number, epoch, keptLsn, lowWater, runAlignmentBytes, durableLsn);
  }

  /** Returns the header's block, in aligned native memory. */
  public MemorySegment encode(Arena arena) {
    MemorySegment block = arena.allocate(BYTES, BYTES);
    block.set(EntryHeader.LONG, MAGIC_AT, MAGIC);
    block.set(EntryHeader.INT, VERSION_AT, VERSION);
    block.set(EntryHeader.INT, ALIGNMENT_AT, runAlignmentBytes);
    block.set(EntryHeader.LONG, LOG_ID_AT, logId.getMostSignificantBits());
    block.set(EntryHeader.LONG, LOG_ID_AT + Long.BYTES, logId.getLeastSignificantBits());
    block.set(EntryHeader.LONG, NUMBER_AT, number);
    block.set(EntryHeader.LONG, PREVIOUS_AT, previousNumber);
    block.set(EntryHeader.LONG, EPOCH_AT, epoch);
    block.set(EntryHeader.LONG, KEPT_AT, keptLsn);
    block.set(EntryHeader.LONG, LOW_WATER_AT, lowWaterLsn);
    block.set(EntryHeader.INT, CRC_AT, crc(block, CRC_AT));
    if (durableLsn > keptLsn) {
      block.set(EntryHeader.LONG, DURABLE_AT, durableLsn);
      block.set(EntryHeader.INT, DURABLE_CRC_AT, crc(block, DURABLE_CRC_AT));
    }
    return block;
  }

  /**
   * Reads a header from its block.
   *
   * @param readBytes how many bytes of the block the file held
   * @throws BadHeaderException with the reason when the header is not valid
   */
  public static SegmentHeader decode(MemorySegment block, long readBytes)
      throws BadHeaderException {
    if (readBytes < BYTES) {
      throw new BadHeaderException(
          "the file is too short to hold a segment header: bytes=" + readBytes);
    }
    if (block.get(EntryHeader.LONG, MAGIC_AT) != MAGIC) {
      throw new BadHeaderException("not a segment file: the magic number is missing");
    }
    int version = block.get(EntryHeader.INT, VERSION_AT);
    if (version != VERSION) {
      throw new BadHeaderException(
          "unsupported format version=" + version + ", expected " + VERSION);
    }
    if (block.get(EntryHeader.INT, CRC_AT) != crc(block, CRC_AT)) {
      throw new BadHeaderException("the header's checksum does not match");
    }
    long keptLsn = block.get(EntryHeader.LONG, KEPT_AT);
    return new SegmentHeader(
        new UUID(
            block.get(EntryHeader.LONG, LOG_ID_AT),
            block.get(EntryHeader.LONG, LOG_ID_AT + Long.BYTES)),
        block.get(EntryHeader.LONG, NUMBER_AT),
        block.get(EntryHeader.LONG, PREVIOUS_AT),
        block.get(EntryHeader.LONG, EPOCH_AT),
        keptLsn,
        block.get(EntryHeader.LONG, LOW_WATER_AT),
        block.get(EntryHeader.INT, ALIGNMENT_AT),
        Math.max(keptLsn, durableLsn(block)));
  }

  private static long durableLsn(MemorySegment block) {
    boolean valid = block.get(EntryHeader.INT, DURABLE_CRC_AT) == crc(block, DURABLE_CRC_AT);
    return valid ? block.get(EntryHeader.LONG, DURABLE_AT) : 0;
  }

  private static int crc(MemorySegment block, int bytes) {
    CRC32C crc = new CRC32C();
    crc.update(block.asSlice(0, bytes).asByteBuffer());
    return (int) crc.getValue();
  }
}
