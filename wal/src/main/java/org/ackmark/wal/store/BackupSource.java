package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * A live log and the snapshots beside it, as a backup reads them. Nothing keeps their owner from
 * replacing either, so the backup starts again if that happens before it has opened both.
 *
 * @param store empty if the caller has passed a log, which may still be a store's
 * @param sync makes durable what the backup must hold, and returns its last LSN
 */
record BackupSource(
    Wal log,
    Optional<Disk> directory,
    Optional<LogStore> store,
    ScopedValue.CallableOp<Long, IOException> sync) {
  private static final int MAX_ATTEMPTS = 100;

  /** For a store whose log is not in its directory. */
  private static final UUID UNKNOWN_ID = new UUID(-1, -1);

  /**
   * What the source held at one moment.
   *
   * @param snapshot null when there is none
   */
  record State(UUID id, boolean ofStore, OpenSnapshot snapshot, long firstLsn, long lastLsn) {
    long snapshotLsn() {
      return snapshot == null ? 0 : snapshot.lsn();
    }

    State withoutSnapshot() {
      return new State(id, false, null, firstLsn, lastLsn);
    }
  }

  /** Must write nothing before it has checked the snapshot and begun its replay. */
  interface Copy {
    void of(State state) throws IOException;
  }

  static BackupSource of(Wal log) {
    return new BackupSource(log, log.directory(), Optional.empty(), () -> syncAppended(log));
  }

  private static long syncAppended(Wal log) throws IOException {
    long lsn = log.appendedLsn();
    try {
      if (lsn > log.durableLsn()) {
        Uninterrupted.run(() -> log.await(lsn, Level.SYNCED));
      }
    } catch (IOException e) {
      if (log.level() != Level.SYNCED) {
        throw e;
      } // otherwise all that it has acknowledged is durable, and a failed log needs a backup most
    }
    return log.durableLsn();
  }

  /** Passes the newest state to {@code copy}, and returns its last LSN. */
  long read(Copy copy) throws IOException {
    try {
      return readNewest(copy);
    } catch (IOException e) { // the error of a failed read does not say which file it concerns
      identified().ifPresent(Backup.Identified::suspectSnapshot);
      throw e;
    }
  }

  private long readNewest(Copy copy) throws IOException {
    UUID id = currentId();
    CorruptSnapshotException damage = null;
    long damagedLsn = Long.MAX_VALUE;
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      long firstLsn = log.firstLsn(); // first, so that a snapshot which reaches it is listed
      List<Long> lsns = snapshotLsns();
      long belowLsn = damagedLsn;
      long lsn = lsns.stream().filter(listed -> listed < belowLsn).findFirst().orElse(0L);
      if (damage != null && lsn + 1 < firstLsn) {
        throw damage;
      }
      try (OpenSnapshot snapshot = open(lsn)) {
        long lastLsn = sync.call();
        if (snapshot != null && lastLsn < lsn) {
          throw new CorruptLogException(
              SnapshotName.of(lsn), 0, lastLsn + 1, "the source's log ends before its snapshot");
        }
        boolean ofStore = store.isPresent() || snapshot != null || damage != null;
        copy.of(new State(id, ofStore, snapshot, firstLsn, lastLsn));
        return lastLsn;
      } catch (CorruptSnapshotException e) { // like the store, do without it if the log allows
        if (lsn == 0 || lsn + 1 < firstLsn) {
          throw e;
        }
        identified().ifPresent(Backup.Identified::suspectSnapshot);
        damage = e;
        damagedLsn = lsn;
      } catch (NoSuchFileException | IllegalArgumentException e) {
        if (log.firstLsn() == firstLsn && snapshotLsns().equals(lsns)) {
          throw e;
        }
      }
    }
    throw new IOException(
        "the source discarded its first records before each of " + MAX_ATTEMPTS + " replays");
  }

  /** Returns null for none, and for an application's own file of that name. */
  private OpenSnapshot open(long lsn) throws IOException {
    boolean exists =
        lsn > 0
            && (store.isPresent() || Author.isSnapshot(directory.get(), lsn, () -> Author.of(log)));
    return exists ? new SnapshotFiles(directory.get()).open(lsn) : null;
  }

  /** Empty unless the log is replicated, or wraps one that is. */
  Optional<Backup.Identified> identified() {
    Wal inner = log;
    while (!(inner instanceof Backup.Identified) && inner instanceof ForwardingWal wrapper) {
      inner = wrapper.delegate();
    }
    return inner instanceof Backup.Identified found ? Optional.of(found) : Optional.empty();
  }

  /** Reads a store's directory if a wrapper hides what the log knows. */
  long originOf(long lsn) throws IOException {
    long origin = log.originOf(lsn);
    boolean hidden = directory.isPresent() && log.directory().isEmpty() && identified().isEmpty();
    return origin == 0 && hidden ? StoredLog.storedOrigin(directory.get(), lsn) : origin;
  }

  private UUID currentId() throws IOException {
    if (identified().isPresent()) {
      identified().get().requireCurrent();
      return identified().get().logId();
    }
    return directory.isEmpty()
        ? BackupLabel.NO_ID
        : StoredLog.id(directory.get()).orElse(store.isPresent() ? UNKNOWN_ID : BackupLabel.NO_ID);
  }

  private List<Long> snapshotLsns() throws IOException {
    return directory.isEmpty()
        ? List.of()
        : new SnapshotFiles(directory.get()).liveLsnsDescending();
  }
}
