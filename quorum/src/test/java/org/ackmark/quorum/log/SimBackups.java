package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.SplittableRandom;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.BackupMismatchException;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Keeps one backup of a simulated log or store, from whoever leads. Each update that returns must
 * restore with all that it reported, and no update may be refused that the source could serve.
 */
final class SimBackups {
  private static final WalOptions SMALL =
      WalOptions.of(Variant.BUFFERED).withSegmentBytes(32 << 10).withBufferBytes(1 << 14);

  private final SimClients clients;
  private final SplittableRandom random;
  private SimDisk backup = new SimDisk("backup");
  private long lastLsn;
  int continued;
  String violation = ""; // the first one
  boolean losesSnapshots; // for the negative control

  SimBackups(SimClients clients, SplittableRandom random) {
    this.clients = clients;
    this.random = random;
  }

  /** Does nothing if the update would have to wait, which the simulation's thread can't. */
  void update(SimClients.Lead lead) {
    QuorumWal log = lead.log();
    if (log.appendedLsn() == log.durableLsn() && log.durableLsn() >= Math.max(1, lastLsn)) {
      if (lead.store() == null && log.firstLsn() > lastLsn + 1) {
        backup = new SimDisk("backup"); // the records that it needs are gone
        lastLsn = 0;
      }
      try {
        boolean asStore = lead.store() != null && lead.store().visibleLsn() == log.durableLsn();
        long reported =
            asStore && random.nextBoolean()
                ? Backup.update(lead.store(), backup)
                : Backup.update(log, backup);
        continued += lastLsn > 0 ? 1 : 0;
        lastLsn = reported;
      } catch (BackupMismatchException e) {
        violated("a backup is refused: " + e.getMessage());
        return;
      } catch (IOException e) {
        return; // the leader has failed, or was deposed
      }
      check(lead);
    }
  }

  private void check(SimClients.Lead source) {
    SimDisk restored = new SimDisk("restored");
    try {
      Backup.restore(backup, restored);
      for (String name : restored.list()) {
        if (losesSnapshots && name.startsWith("snapshot")) {
          restored.delete(name);
        }
      }
      try (Wal log = Wal.open(restored, SMALL);
          LogStore store = source.store() == null ? null : open(restored, (_, _) -> log)) {
        if (log.appendedLsn() != lastLsn) {
          violated("a backup of lsn=" + lastLsn + " restores lsn=" + log.appendedLsn());
        }
        clients
            .missing(log, store, source.log().term(), lastLsn)
            .ifPresent(what -> violated("a backup restores without " + what));
      }
    } catch (IOException e) {
      violated("a backup does not restore: " + e.getMessage());
    }
  }

  private void violated(String what) {
    violation = violation.isEmpty() ? what : violation;
  }

  private static LogStore open(SimDisk disk, LogOpener opener) throws IOException {
    return LogStore.open(disk, opener, StoreOptions.MANUAL);
  }
}
