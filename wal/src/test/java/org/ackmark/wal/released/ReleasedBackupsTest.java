package org.ackmark.wal.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ackmark.wal.released.BackupSample.OPENER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.BackupMismatchException;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Test;

/** The backups of a released version open whole, restore, and are continued from their sources. */
class ReleasedBackupsTest {
  private static Disk unpacked(String directory) throws IOException {
    Disk disk = new SimDisk(directory);
    LogSample.unpack("backups", directory + "/", disk);
    return disk;
  }

  private static Disk restored(Disk backup) throws IOException {
    Disk target = new SimDisk("restored");
    Backup.restore(backup, target);
    return target;
  }

  private static void assertRecords(String expected, Disk disk) throws IOException {
    try (Wal log = OPENER.open(disk, 0)) {
      StringBuilder all = new StringBuilder();
      log.replay(1, (_, record) -> all.append(UTF_8.decode(record)));
      assertEquals(expected, all.toString());
    }
  }

  private static void assertKeys(String letters, Disk disk) throws IOException {
    try (LogStore store = LogStore.open(disk, OPENER, StoreOptions.MANUAL)) {
      List<Bytes> keys = store.scan(Bytes.EMPTY, Bytes.EMPTY, 99).stream().map(Entry::key).toList();
      assertEquals(
          Stream.of(letters.split("", -1)).limit(letters.length()).map(Bytes::utf8).toList(), keys);
    }
  }

  @Test
  void shouldNotLoseTheBackupOfALog() throws Exception {
    assertRecords("abc", unpacked("log-backup"));
    Disk backup = unpacked("log-backup");
    assertRecords("abc", restored(backup));
    try (Wal source = OPENER.open(unpacked("log"), 0)) {
      source.truncateBefore(Backup.update(source, backup) + 1);
      source.append(UTF_8.encode("f"));
      Backup.update(source, backup);
    }
    assertRecords("abcdef", restored(backup));
  }

  @Test
  void shouldNotLoseTheBackupOfAStore() throws Exception {
    assertKeys("abc", unpacked("store-backup"));
    Disk backup = unpacked("store-backup");
    assertKeys("abc", restored(backup));
    try (LogStore source = LogStore.open(unpacked("store"), OPENER, StoreOptions.MANUAL)) {
      Backup.update(source, backup);
    }
    assertKeys("abcde", restored(backup));
  }

  @Test
  void shouldNotContinueItWithOtherRecords() throws Exception {
    try (Wal source = OPENER.open(unpacked("log"), 0)) {
      source.truncateAfter(2);
      source.append(UTF_8.encode("x"));
      Disk backup = unpacked("log-backup");
      assertThrows(BackupMismatchException.class, () -> Backup.update(source, backup));
    }
  }
}
