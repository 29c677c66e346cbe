package org.ackmark.wal.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An atomic batch of key-value changes, stored as one log record. The changes are applied in order,
 * so the last one for a key wins. A change may carry a version number. If that number is not higher
 * than the key's current version, none of the batch's changes is applied. Immutable.
 */
public final class Batch {
  private final List<Change> changes;
  private final int encodedBytes;

  Batch(List<Change> changes) {
    this.changes = changes;
    this.encodedBytes = StoreRecord.encodedBytes(changes);
  }

  /**
   * Returns a batch of these changes, in this order.
   *
   * @throws IllegalArgumentException when there are none, or they exceed one record of the log
   */
  public static Batch of(Change... changes) {
    return new Batch(List.of(changes));
  }

  /** Returns a batch of one {@link Change.Put} without a condition. */
  public static Batch put(Bytes key, Bytes value) {
    return of(new Change.Put(key, value, Change.UNVERSIONED));
  }

  /** Returns a batch of one {@link Change.Delete} without a condition. */
  public static Batch delete(Bytes key) {
    return of(new Change.Delete(key, Change.UNVERSIONED));
  }

  /**
   * Returns a batch of one {@link Change.Put} that takes effect only if {@code version} is higher
   * than the key's.
   *
   * @param version at least 1
   */
  public static Batch putIfNewer(Bytes key, Bytes value, long version) {
    return of(new Change.Put(key, value, versioned(version)));
  }

  /**
   * Returns a batch of one {@link Change.Delete} that takes effect only if {@code version} is
   * higher than the key's.
   *
   * @param version at least 1
   */
  public static Batch deleteIfNewer(Bytes key, long version) {
    return of(new Change.Delete(key, versioned(version)));
  }

  private static long versioned(long version) {
    if (version <= Change.UNVERSIONED) {
      throw new IllegalArgumentException("version=" + version + ", must be at least 1");
    }
    return version;
  }

  /** Returns a new builder. */
  public static Builder builder() {
    return new Builder();
  }

  /** The changes in order, at least one. */
  public List<Change> changes() {
    return changes;
  }

  /** Size in bytes of the record that holds this batch; at most 64 MiB. */
  public int encodedBytes() {
    return encodedBytes;
  }

  /** Returns this batch as a store logs it, for the log of a {@link StateMachine}. */
  public ByteBuffer toRecord() {
    return StoreRecord.encode(this);
  }

  /**
   * Decodes a record. The buffer's position does not change, and the batch keeps no reference to
   * the buffer.
   *
   * @param lsn the record's LSN, for the error message
   * @throws CorruptRecordException unless {@link #toRecord} could have written the record
   */
  public static Batch fromRecord(long lsn, ByteBuffer record) throws CorruptRecordException {
    return StoreRecord.decode(lsn, record);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Batch batch && changes.equals(batch.changes);
  }

  @Override
  public int hashCode() {
    return changes.hashCode();
  }

  @Override
  public String toString() {
    return changes.toString();
  }

  /** Collects the changes of a batch; not thread-safe. */
  public static final class Builder {
    private final List<Change> changes = new ArrayList<>();

    private Builder() {}

    /** Adds a put without a condition. */
    public Builder put(Bytes key, Bytes value) {
      return add(new Change.Put(key, value, Change.UNVERSIONED));
    }

    /** Adds a delete without a condition. */
    public Builder delete(Bytes key) {
      return add(new Change.Delete(key, Change.UNVERSIONED));
    }

    /** Adds a change. */
    public Builder add(Change change) {
      changes.add(change);
      return this;
    }

    /**
     * Returns a batch of the changes added so far; more can be added afterwards.
     *
     * @throws IllegalArgumentException when there are none, or they exceed one record of the log
     */
    public Batch build() {
      return new Batch(List.copyOf(changes));
    }
  }
}
