package org.ackmark.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.SegmentHeader;

/**
 * The immutable configuration of a log: its variant and settings. {@link #of(Variant)} returns the
 * defaults, and each {@code with…} method returns a changed copy.
 *
 * <p>A setting has no effect on variants that do not use it. {@code groupDelayNs} and {@code
 * groupSiblings} apply only to group commit. {@code groupsInFlight} applies only to pipelined group
 * commit, which writes several groups concurrently. {@code intervalNs}, {@code lagNs} and {@code
 * lagBytes} apply only to the interval policy, which syncs periodically in the background. {@link
 * Variant#MEMORY} uses only {@code bufferBytes}.
 *
 * <p><b>When a group waits.</b> A group is written and synced as soon as the sync before it has
 * ended, with two exceptions. Both hold for every kind of caller, and on each replica of a
 * replicated log. Neither holds up a wait for {@link Level#WRITTEN}, or the acknowledgement of a
 * durable record.
 *
 * <ol>
 *   <li><b>Returning writers.</b> If the writers of recent groups committed again at once, the
 *       group waits for those of the last one, for at most the duration of a sync. To find that
 *       out, a log that is busy without a break tries one such wait after 8 syncs, and then at
 *       growing intervals of up to 2,048 syncs.
 *   <li><b>The delay.</b> The group is synced {@code groupDelayNs} after its oldest caller began to
 *       wait. It is synced sooner only if the group or the buffer is full, if an unreplicated log
 *       is closed or its end is truncated, or if some commits are waiting, but fewer than {@code
 *       groupSiblings}. A commit is a wait for {@link Level#SYNCED}, however many records it
 *       covers. The commits that waited when the last sync ended still count for 10 ms, because
 *       their writers need time to commit again. Only a thread of the log waits for the delay.
 *       Where each write is a sync, a wait for {@code WRITTEN} ends it.
 * </ol>
 *
 * <p>Before a record reaches the replicas, their leader may hold it for up to 3 ms, to send it with
 * those of other virtual threads.
 *
 * @param variant commit policy and file method
 * @param segmentBytes size of a segment file; a larger record gets a larger segment (default: 64
 *     MiB)
 * @param preallocation how a segment's blocks are allocated (default: {@link
 *     Preallocation#RECYCLED})
 * @param spareSegments how many obsolete segment files are kept for reuse. With {@link
 *     Preallocation#PREPARED}, this many files are created in advance (default: 2)
 * @param bufferBytes memory for records that are appended and not yet written; a power of two
 *     (default: 8 MiB)
 * @param groupCapBytes the maximum number of bytes that one group holds; a larger record forms its
 *     own group (default: 4 MiB)
 * @param groupDelayNs how long the group policies hold back a sync to collect more commits. With 0,
 *     the default, commits are grouped without a fixed delay. With {@link #AUTO_DELAY} the log
 *     chooses
 * @param groupSiblings the minimum number of waiting commits for which {@code groupDelayNs} applies
 *     (default: 5, so that a lone writer does not wait)
 * @param groupsInFlight the maximum number of concurrent writes for the pipelined policy. The
 *     policy writes only one group at a time if its own measurements show that this gives lower
 *     latency, or if the file system is copy-on-write (default: 4)
 * @param intervalNs how long the interval policy delays a sync after the first unsynced record; it
 *     syncs earlier when half of {@code lagNs} or {@code lagBytes} is reached (default: 10 ms)
 * @param lagNs while the oldest acknowledged and unsynced record is older than this, no further
 *     record is acknowledged (default: 20 ms)
 * @param lagBytes the maximum number of bytes that are acknowledged and not synced; a larger record
 *     is acknowledged only when it is synced (default: 4 MiB)
 * @param idleMarkNs how long the log must be idle before it writes a control entry that records its
 *     durable LSN (default: 100 ms)
 * @param knownDurableLsn an LSN known to be durable from external evidence, such as a snapshot
 *     taken after the log was synced up to this LSN; a log that ends below it fails to open
 *     (default: 0, for none)
 */
public record WalOptions(
    Variant variant,
    long segmentBytes,
    Preallocation preallocation,
    int spareSegments,
    int bufferBytes,
    int groupCapBytes,
    long groupDelayNs,
    int groupSiblings,
    int groupsInFlight,
    long intervalNs,
    long lagNs,
    long lagBytes,
    long idleMarkNs,
    long knownDurableLsn) {

  /**
   * A value for {@code groupDelayNs}, in settings {@code auto}: the log tries delays of up to 16
   * syncs or 51 ms while it runs, and keeps the one with the shortest tail of response times.
   */
  public static final long AUTO_DELAY = Long.MIN_VALUE;

  private static final long MIN_SEGMENT_BYTES = 2L * SegmentHeader.BYTES;
  private static final int MIN_BUFFER_BYTES = 1 << 14;
  private static final int MAX_BUFFER_BYTES = 1 << 30;
  private static final int MAX_GROUPS_IN_FLIGHT = 64;

  /** Checks every setting. */
  public WalOptions {
    Objects.requireNonNull(variant, "variant");
    Objects.requireNonNull(preallocation, "preallocation");
    check(
        segmentBytes >= MIN_SEGMENT_BYTES && segmentBytes % SegmentHeader.BYTES == 0,
        "segmentBytes",
        segmentBytes,
        "a multiple of " + SegmentHeader.BYTES + " and at least " + MIN_SEGMENT_BYTES);
    atLeast(0, "spareSegments", spareSegments);
    check(
        Integer.bitCount(bufferBytes) == 1
            && bufferBytes >= MIN_BUFFER_BYTES
            && bufferBytes <= MAX_BUFFER_BYTES,
        "bufferBytes",
        bufferBytes,
        "a power of two from " + MIN_BUFFER_BYTES + " to " + MAX_BUFFER_BYTES);
    atLeast(SegmentHeader.BYTES, "groupCapBytes", groupCapBytes);
    if (groupDelayNs != AUTO_DELAY) {
      atLeast(0, "groupDelayNs", groupDelayNs);
    }
    atLeast(0, "groupSiblings", groupSiblings);
    atLeast(1, "groupsInFlight", groupsInFlight);
    atMost(MAX_GROUPS_IN_FLIGHT, "groupsInFlight", groupsInFlight);
    atLeast(1, "intervalNs", intervalNs);
    check(lagNs >= intervalNs, "lagNs", lagNs, "at least intervalNs=" + intervalNs);
    atLeast(1, "lagBytes", lagBytes);
    atLeast(1, "idleMarkNs", idleMarkNs);
    atLeast(0, "knownDurableLsn", knownDurableLsn);
  }

  private static void atLeast(long min, String name, long value) {
    check(value >= min, name, value, "at least " + min);
  }

  private static void atMost(long max, String name, long value) {
    check(value <= max, name, value, "at most " + max);
  }

  private static void check(boolean valid, String name, long value, String rule) {
    if (!valid) {
      throw new IllegalArgumentException(name + "=" + value + ", must be " + rule);
    }
  }

  /** Returns the variant with every setting at its default. */
  public static WalOptions of(Variant variant) {
    return new WalOptions(
        variant,
        64L << 20,
        Preallocation.RECYCLED,
        2,
        8 << 20,
        4 << 20,
        0,
        5,
        4,
        10_000_000,
        20_000_000,
        4L << 20,
        100_000_000,
        0);
  }

  /**
   * Returns the variant and the settings that {@code settings} contains, by the names of the fields
   * ({@code variant} by its label). Every other setting has its default.
   *
   * @throws IllegalArgumentException when a name or a value is wrong, or the variant is missing
   */
  public static WalOptions of(Map<String, String> settings) {
    return SettingsText.options(settings, 0);
  }

  /**
   * Reads the options from a file with one setting per line, such as {@code lagNs: 20000000}.
   * {@code ackmark tune} writes such files. Their key {@code replication} is accepted and has no
   * effect on the options. The file may be in UTF-8, or in UTF-16 with a byte order mark. Blocks
   * while it reads.
   *
   * @throws IllegalArgumentException when something in the file is wrong; the message names the
   *     file, the line and the key
   * @throws IOException when the file can't be read
   */
  public static WalOptions read(Path file) throws IOException {
    return SettingsFile.read(file);
  }

  /**
   * Returns the variant and every setting as strings that {@link #of(Map)} reads, without {@code
   * knownDurableLsn}.
   */
  public Map<String, String> settings() {
    return SettingsText.of(this);
  }

  /** Returns a copy with another variant. */
  public WalOptions withVariant(Variant value) {
    return with(Map.of("variant", value.label()));
  }

  /** Returns a copy with another segment size: a multiple of 4 KiB, at least 8 KiB. */
  public WalOptions withSegmentBytes(long value) {
    return with(Map.of("segmentBytes", value));
  }

  /** Returns a copy with another preallocation and another number of segments kept for reuse. */
  public WalOptions withPreallocation(Preallocation value, int spares) {
    return with(Map.of("preallocation", SettingsText.label(value), "spareSegments", spares));
  }

  /** Returns a copy with another buffer size: a power of two from 16 KiB to 1 GiB. */
  public WalOptions withBufferBytes(int value) {
    return with(Map.of("bufferBytes", value));
  }

  /**
   * Returns a copy with other limits for groups: maximum bytes, delay in nanoseconds, and the
   * number of waiting commits that the delay requires.
   */
  public WalOptions withGroup(int capBytes, long delayNs, int siblings) {
    return with(
        Map.of("groupCapBytes", capBytes, "groupDelayNs", delayNs, "groupSiblings", siblings));
  }

  /** Returns a copy with another limit for the groups in flight, from 1 to 64. */
  public WalOptions withGroupsInFlight(int value) {
    return with(Map.of("groupsInFlight", value));
  }

  /**
   * Returns a copy with another interval between asynchronous syncs, in nanoseconds, and other
   * limits for the age and the bytes of acknowledged, unsynced records.
   */
  public WalOptions withInterval(long value, long maxLagNs, long maxLagBytes) {
    return with(Map.of("intervalNs", value, "lagNs", maxLagNs, "lagBytes", maxLagBytes));
  }

  /** Returns a copy with another idle time before a mark, in nanoseconds. */
  public WalOptions withIdleMarkNs(long value) {
    return with(Map.of("idleMarkNs", value));
  }

  /** Returns a copy with another {@link #knownDurableLsn}. */
  public WalOptions withKnownDurableLsn(long value) {
    return SettingsText.options(settings(), value);
  }

  private WalOptions with(Map<String, Object> changes) {
    Map<String, String> changed = settings();
    changes.forEach((name, value) -> changed.put(name, value.toString()));
    return SettingsText.options(changed, knownDurableLsn);
  }

  /** The size of the largest record: 64 MiB. */
  public static int maxRecordBytes() {
    return EntryHeader.MAX_PAYLOAD_BYTES;
  }

  /**
   * Checks the size of a record.
   *
   * @throws IllegalArgumentException when it is empty or larger than {@link #maxRecordBytes}
   */
  public static void requireRecordBytes(int recordBytes) {
    if (recordBytes < 1 || recordBytes > maxRecordBytes()) { // an append builds no message
      atLeast(1, "recordBytes", recordBytes);
      atMost(maxRecordBytes(), "recordBytes", recordBytes);
    }
  }
}
