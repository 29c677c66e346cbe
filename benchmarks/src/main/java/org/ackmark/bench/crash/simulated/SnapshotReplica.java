package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Crash-tests the transfer of a snapshot to a replica. A replica that lags behind receives the
 * key-value store's newest snapshot instead of the log records that it missed. A completely
 * received snapshot must survive any crash, because the sender then deletes the records that the
 * snapshot replaces. Not thread-safe; single use.
 *
 * @param script the records of the store
 * @param random the source of random choices; guarded by this object's lock
 * @param disk an empty disk
 */
record SnapshotReplica(
    TestedLog subject,
    StateChecker checker,
    RecordScript script,
    SplittableRandom random,
    SimDisk disk) {
  private static final int MAX_OWN_RECORDS = 12;
  private static final int MAX_PART_BYTES = 1 << 16;
  private static final int CRASHED_IN = 4; // operations

  /**
   * Copies the snapshot, and crashes during the copy. Does nothing if there is no snapshot.
   *
   * @param sender a disk that does not change meanwhile
   */
  void of(SimDisk sender) throws IOException, InterruptedException {
    SnapshotCopies from = SnapshotCopies.in(sender);
    long lsn = from.newestLsn();
    if (lsn == 0) {
      return;
    }
    try (Wal log = Wal.open(disk, subject.options())) {
      write(log, random(Math.min(MAX_OWN_RECORDS, lsn)));
      SnapshotCopies own = SnapshotCopies.in(disk);
      copy(from, own, lsn);
      own.seal(lsn);
      disk.hook(operation -> {
        if (operation.kind().changes() && random(CRASHED_IN) == 0) {
          crash(lsn);
        }
      });
      complete(log, own, lsn);
      crash(lsn);
    }
  }

  private void write(Wal log, long records) throws IOException, InterruptedException {
    for (long lsn = 1; lsn <= records; lsn++) {
      log.commit(log.append(script.record(lsn)));
    }
  }

  private void copy(SnapshotCopies from, SnapshotCopies to, long lsn) throws IOException {
    int partBytes = 1 + (int) random(MAX_PART_BYTES);
    long sizeBytes = from.sizeBytes(lsn);
    for (long offset = 0; offset < sizeBytes; offset += partBytes) {
      to.write(lsn, offset, from.read(lsn, offset, partBytes));
    }
  }

  /** Replaces the log by the copy. Repeated after a crash, as replicas do. */
  private static void complete(Wal log, SnapshotCopies copies, long lsn) throws IOException {
    if (log.firstLsn() <= lsn) {
      log.skipTo(lsn + 1);
    }
    copies.publish(lsn);
  }

  private void crash(long lsn) {
    long seed = random(Long.MAX_VALUE);
    SimDisk found =
        seed % 2 == 0 ? disk.crashLosingAll(CrashClass.POWER) : disk.crash(CrashClass.POWER, seed);
    try (Wal log = Wal.open(found, subject.options())) {
      complete(log, SnapshotCopies.in(found), lsn);
    } catch (IOException | RuntimeException e) {
      // the checker reports it when it opens the store
    }
    AcknowledgedRecords acks = new AcknowledgedRecords(script, lsn);
    checker.check(new CrashedDisk(found, CrashClass.POWER, script, acks, lsn, lsn, lsn, 0), seed);
  }

  private synchronized long random(long bound) {
    return random.nextLong(bound);
  }
}
