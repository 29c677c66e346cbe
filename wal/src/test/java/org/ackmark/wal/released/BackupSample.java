package org.ackmark.wal.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/** Wrote {@code released/backups.zip}: a log and a store, each with a backup that is behind. */
public final class BackupSample {
  static final LogOpener OPENER = LogOpener.of(LogSample.options(Variant.GROUP));

  private BackupSample() {}

  /** The argument is the directory to write to. */
  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    try (Wal log = OPENER.open(new PosixDisk(root.resolve("log")), 0);
        LogStore store =
            LogStore.open(new PosixDisk(root.resolve("store")), OPENER, StoreOptions.MANUAL)) {
      for (char letter = 'a'; letter <= 'e'; letter++) {
        log.commit(log.append(UTF_8.encode("" + letter)));
        store.put(Bytes.utf8("" + letter), Bytes.utf8("" + letter));
        if (letter == 'b' || letter == 'e') {
          store.snapshot();
        }
        if (letter == 'b' || letter == 'c') {
          log.truncateBefore(Backup.update(log, root.resolve("log-backup")));
          Backup.update(store, root.resolve("store-backup"));
        }
      }
    }
  }
}
