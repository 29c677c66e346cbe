package org.ackmark.bench.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.model.Guarantee;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.LogStore;

/**
 * The open log or key-value store that a load generator writes to. Writing is thread-safe; all
 * other methods must be called from one thread.
 */
public final class Target implements CommitTarget, AutoCloseable {
  private final Assignment assignment;
  private final Shard shard;
  private final LogSpec spec;
  private final OpenedLog opened;
  private final Wal log; // null under a store
  private final StoreKeys keys;
  private final boolean foreign;
  private final Cleaner cleaner; // null if the log is not cleaned
  private final WriteBack writeBack;
  private final boolean paysWriteBack;
  private final long roomRecords;
  private final long recordsPerSnapshot;
  private boolean replicaIsSilent;

  /** The assignment is that of all shards together. */
  Target(Assignment assignment, Shard shard, OpenedLog opened, WriterGroup group) {
    TrialRules rules = assignment.rules();
    this.shard = shard;
    this.roomRecords = Math.ceilDiv(rules.roomRecords(), shard.count());
    this.recordsPerSnapshot = rules.recordsPerSnapshot();
    this.assignment = assignment;
    this.spec = assignment.log().spec();
    this.opened = opened;
    this.log = opened.log();
    this.foreign = spec.provider().isPresent();
    this.keys = new StoreKeys(shard.share(assignment.keys()));
    CleanedLog cleaned =
        opened.store() instanceof LogStore store
            ? new CleanedLog.UnderStore(store)
            : log == null ? null : new CleanedLog.Bare(log);
    this.paysWriteBack = rules.paysWriteBack() && cleaned != null;
    this.writeBack =
        new WriteBack(cleaned, Optional.ofNullable(paysWriteBack ? opened.replicas() : null));
    this.cleaner =
        rules.cleans()
                && cleaned != null
                && (foreign ? !spec.grows() : spec.fileMethod().isPresent())
            ? new Cleaner(
                cleaned,
                writeBack,
                spec.onShards(shard.count()),
                assignment.log().recordBytes(),
                group)
            : null;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    // Another project's log may keep the buffer, or expect the record at its start.
    long lsn = log.append(foreign ? record.slice() : record);
    if (cleaner != null) {
      cleaner.admit(lsn);
    }
    return lsn;
  }

  @Override
  public void commit(long lsn) throws IOException, InterruptedException {
    log.commit(lsn);
  }

  @Override
  public void commit(long lsn, AckListener listener) throws IOException {
    log.commit(lsn, listener);
  }

  /**
   * Commits a record, or puts it under a random key of a store. Blocks until it is acknowledged.
   */
  public void write(ByteBuffer record) throws IOException, InterruptedException {
    if (log != null) {
      log.commit(append(record));
    } else {
      put(Bytes.of(record));
    }
  }

  /** Puts a value under a random key of the store. Blocks until it is acknowledged. */
  public void put(Bytes value) throws IOException, InterruptedException {
    admittedStore().put(keys.random(), value);
  }

  /** Puts a value under a random key of the store. Blocks only while there is no room for it. */
  public CompletionStage<Boolean> putAsync(Bytes value) throws IOException {
    return admittedStore().putAsync(keys.random(), value);
  }

  private KeyValue admittedStore() throws IOException {
    if (cleaner != null) {
      cleaner.admit();
    }
    return opened.store();
  }

  /**
   * Returns whether the writers must wait for the store's snapshot. A log that never syncs would
   * otherwise outrun a slow disk until that is full.
   *
   * @throws IOException if that snapshot has failed
   */
  boolean isFull() throws IOException {
    if (roomRecords == 0 || !(opened.store() instanceof LogStore store)) {
      return false;
    }
    if (store.housekeepingFailure().isPresent()) {
      Exception cause = store.housekeepingFailure().get();
      throw new IOException("a snapshot failed: " + cause.getMessage(), cause);
    }
    return store.visibleLsn() - store.snapshotLsn() > roomRecords;
  }

  /**
   * Describes the last {@link #awaitSynced}; empty unless only a store's snapshots sync the log, or
   * it defers its syncs.
   */
  Optional<FinalWriteBack> finalWriteBack(WorkInterval load, long writeBackNs) {
    return (recordsPerSnapshot > 0 && spec.syncsOnlyOnRequest())
            || (paysWriteBack && spec.defersSyncs())
        ? Optional.of(
            FinalWriteBack.after(
                load,
                writeBackNs,
                recordsPerSnapshot > 0 ? recordsPerSnapshot : Long.MAX_VALUE,
                writeBack.lastIdleShare()))
        : Optional.empty();
  }

  /** Returns null under a store. */
  public Wal log() {
    return log;
  }

  public OpenedLog opened() {
    return opened;
  }

  Assignment assignment() {
    return assignment;
  }

  @Override
  public Shard shard() {
    return shard;
  }

  StoreKeys keys() {
    return keys;
  }

  LogSpec spec() {
    return spec;
  }

  /** Returns whether the log guarantees to survive a power loss on this disk alone. */
  boolean syncsEachCommit() {
    return spec.guarantee() == Guarantee.POWER_LOSS && spec.replication().isEmpty();
  }

  @Override
  public boolean acknowledgesConcurrently() {
    return foreign;
  }

  /** Returns whether {@link #awaitSynced} has a result. */
  boolean awaitsSyncs() {
    return paysWriteBack || (cleaner != null && spec.syncsOnlyOnRequest());
  }

  /** See {@link Cleaner#awaitSynced} and {@link WriteBack}. */
  OptionalLong awaitSynced() throws IOException, InterruptedException {
    OptionalLong cleanedNs = cleaner == null ? OptionalLong.empty() : cleaner.awaitSynced();
    return paysWriteBack ? OptionalLong.of(writeBack.await()) : cleanedNs;
  }

  /** Returns how long the requested syncs have taken so far, on the slowest replica. */
  public long writeBackNs() {
    return writeBack.spentNs();
  }

  /**
   * Returns at once roughly how many bytes were logged. A third-party log counts only its records.
   */
  long loggedBytes() {
    int recordBytes = assignment.log().recordBytes();
    if (opened.replicas() != null) {
      return opened.replicas().roughlyWrittenBytes(recordBytes);
    }
    WalCounters counted = opened.counters().get();
    return foreign ? counted.appends() * recordBytes : counted.writtenBytes();
  }

  /**
   * Returns the exact counts; null if a replica does not report. The measurement is still valid if
   * enough others acknowledge.
   */
  WalCounters counters() {
    try {
      return opened.counters().get();
    } catch (UncheckedIOException e) {
      assignment.leaveRemark(e.getMessage() + "; syncs are not counted");
      return null;
    }
  }

  /** Returns the time of the JIT compilers in all JVMs; empty once a replica has not reported. */
  Optional<CompilerTime> compilerTime() throws InterruptedException {
    CompilerTime own = CompilerTime.ofThisJvm();
    if (opened.replicas() == null) {
      return Optional.of(own);
    }
    try {
      return replicaIsSilent
          ? Optional.empty()
          : Optional.of(own.plus(opened.replicas().compilerTime()));
    } catch (IOException e) {
      replicaIsSilent = true; // each further request would wait for its timeout
      return Optional.empty();
    }
  }

  long requests() {
    return opened.replicas() == null ? 0 : opened.replicas().requests();
  }

  long wireBytes() {
    return opened.replicas() == null ? 0 : opened.replicas().wireBytes();
  }

  @Override
  public void close() throws IOException {
    try (opened;
        cleaner) {
      // closes both, even if one fails
    }
  }
}
