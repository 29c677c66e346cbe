package org.ackmark.bench.crash.lab;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;

/**
 * Generates the deterministic sequence of records that a crash test writes to a key-value store.
 * From the seed alone, any process can compute the record at an LSN and the store's content at that
 * point. Immutable.
 *
 * <p>Each record is a batch of one to three changes to a few keys, so that the test can detect a
 * partly applied batch. If recovery truncates the log and writing continues, LSNs are reused. The
 * new records differ from the old records with the same LSNs ({@link #resumedAfter}), so that the
 * test can detect a truncated record that reappears.
 *
 * <p>Appends that overlap reach the log in an unknown order. They use a <i>numbered</i> script,
 * whose records are {@link NumberedRecord}s for a bare log. There, "LSN" means the number that a
 * record carries.
 *
 * @param valueBytes the maximum size of an ordinary value. If this is less than 8, every record has
 *     the smallest size that the store can write, and some records are identical
 * @param largeBytes the maximum size of the occasional large value; 0 disables large values
 * @param resumptions the LSNs after which writing resumed following a recovery, in chronological
 *     order
 * @param skipped the numbered records that a recovery did not return, although it returned higher
 *     ones
 * @param keptRecords if positive, the log may remove all but so many of its last numbered records
 * @param edgeBytes if positive, the log has its real segment size. The largest records then make so
 *     many bytes, and {@link #EDGE_RECORDS} of the smallest follow
 */
@RecordBuilder
public record RecordScript(
    long seed,
    int valueBytes,
    int largeBytes,
    List<Long> resumptions,
    boolean numbered,
    List<Long> skipped,
    int keptRecords,
    int edgeBytes)
    implements RecordScriptBuilder.With {
  static final int EDGE_RECORDS = 256;

  /** More than are in flight in a run that removes records. */
  private static final int KEPT_RECORDS = 100;

  /** Few keys, so that most records of a log affect the store's content. */
  public static final int KEYS = 24;

  private static final int MAX_CHANGES = 3;

  /** Random values of this size are never equal. */
  private static final int DISTINCT_BYTES = Long.BYTES;

  private static final int DELETIONS_IN = 8; // one in this many changes
  private static final int LARGE_IN = 24; // one in this many values

  public RecordScript {
    if (valueBytes < 1 || valueBytes > 1 << 20) {
      throw new IllegalArgumentException("valueBytes=" + valueBytes);
    }
    if (largeBytes != 0 && (largeBytes <= valueBytes || largeBytes > 1 << 20)) {
      throw new IllegalArgumentException("valueBytes=" + valueBytes + " largeBytes=" + largeBytes);
    }
    resumptions = List.copyOf(resumptions);
    skipped = skipped == null ? List.of() : List.copyOf(skipped); // absent from older saved states
  }

  public RecordScript(long seed, int valueBytes) {
    this(seed, valueBytes, 0);
  }

  public RecordScript(long seed, int valueBytes, int largeBytes) {
    this(seed, valueBytes, largeBytes, List.of(), false, List.of(), 0, 0);
  }

  /** Returns a numbered script with records between these sizes, most of them near the smaller. */
  public static RecordScript ofNumbered(long seed, int minBytes, int maxBytes) {
    if (minBytes < NumberedRecord.MIN_BYTES) {
      throw new IllegalArgumentException("minBytes=" + minBytes);
    }
    return new RecordScript(
        seed, minBytes, maxBytes == minBytes ? 0 : maxBytes, List.of(), true, List.of(), 0, 0);
  }

  /** Returns a copy whose old records are removed while it is written. */
  public RecordScript removing() {
    return withKeptRecords(KEPT_RECORDS);
  }

  /** Returns a script with the same records up to {@code lsn}, and other records after it. */
  public RecordScript resumedAfter(long lsn) {
    return resumedAfter(RecoveryFinding.valid(lsn, 0));
  }

  /** Returns a script with the records that a recovery has found, and other records after them. */
  public RecordScript resumedAfter(RecoveryFinding found) {
    List<Long> more = new ArrayList<>(resumptions);
    more.add(found.lsn());
    return withResumptions(more).withSkipped(found.absent());
  }

  /** Returns how often writing had been resumed when the current record of that LSN was written. */
  public int generation(long lsn) {
    int generation = resumptions.size();
    while (generation > 0 && resumptions.get(generation - 1) >= lsn) {
      generation--;
    }
    return generation;
  }

  public Batch batch(long lsn) {
    return batch(lsn, generation(lsn));
  }

  /** Returns the record that an LSN had in an earlier generation. */
  Batch batch(long lsn, int generation) {
    SplittableRandom random = random(lsn, generation);
    Batch.Builder batch = Batch.builder();
    Set<Integer> keys = new HashSet<>();
    for (int left = changes(random); left > 0; left--) {
      int key = random.nextInt(KEYS);
      boolean deleted = random.nextInt(DELETIONS_IN) == 0;
      if (keys.add(key)) {
        batch.add(
            deleted
                ? new Change.Delete(key(key), Change.UNVERSIONED)
                : new Change.Put(key(key), value(random), Change.UNVERSIONED));
      }
    }
    return batch.build();
  }

  private int changes(SplittableRandom random) {
    return valueBytes < DISTINCT_BYTES ? 1 : 1 + random.nextInt(MAX_CHANGES);
  }

  SplittableRandom random(long lsn, int generation) {
    SplittableRandom random =
        new SplittableRandom(seed ^ (lsn * 0x9E3779B97F4A7C15L) ^ ((long) generation << 56));
    // These seeds may lie a few steps apart, and numbered records must share no bytes.
    return numbered ? random.split() : random;
  }

  private Bytes value(SplittableRandom random) {
    byte[] value = new byte[sizeBytes(random)];
    random.nextBytes(value);
    return Bytes.of(value);
  }

  /** Chooses a size. Large sizes are distributed evenly on a logarithmic scale. */
  private int sizeBytes(SplittableRandom random) {
    return largeBytes > 0 && random.nextInt(LARGE_IN) == 0
        ? (int) (valueBytes * Math.pow((double) largeBytes / valueBytes, random.nextDouble()))
        : random.nextInt(Math.min(DISTINCT_BYTES, valueBytes), valueBytes + 1);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("key-" + (char) ('a' + number));
  }

  public ByteBuffer record(long lsn) {
    return numbered ? record(lsn, lsn - 1) : batch(lsn).toRecord();
  }

  /** Returns a numbered record whose append may overlap with those above {@code after}. */
  public ByteBuffer record(long number, long after) {
    return new NumberedRecord(number, after).encode(this, generation(number));
  }

  public int recordBytes(long lsn) {
    return numbered
        ? NumberedRecord.sizeBytes(this, lsn, random(lsn, generation(lsn)))
        : Math.toIntExact(batch(lsn).encodedBytes());
  }

  /** Returns how many records from the first on make this many bytes. */
  public long recordsIn(long bytes) {
    long lsn = 0;
    for (long left = bytes; left > 0; left -= recordBytes(lsn)) {
      lsn++;
    }
    return lsn;
  }

  /** Returns the store's content after the record of {@code lsn}: the last value of each key. */
  public Map<Bytes, Bytes> stateAfter(long lsn) {
    Map<Bytes, Optional<Bytes>> last = new HashMap<>();
    for (long at = lsn; at > 0 && last.size() < KEYS; at--) {
      for (Change change : batch(at).changes()) {
        Optional<Bytes> value =
            change instanceof Change.Put put ? Optional.of(put.value()) : Optional.empty();
        last.putIfAbsent(change.key(), value);
      }
    }
    Map<Bytes, Bytes> state = new HashMap<>();
    last.forEach((key, value) -> value.ifPresent(v -> state.put(key, v)));
    return state;
  }

  /** Returns the number of the last of the smallest records; see {@link #edgeBytes}. */
  long edgeEnd() {
    return edgeBytes == 0 ? 0 : Math.ceilDiv(edgeBytes, largeBytes) + EDGE_RECORDS;
  }
}
