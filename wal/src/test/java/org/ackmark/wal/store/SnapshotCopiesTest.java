package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** How a snapshot gets from one directory to another. */
class SnapshotCopiesTest {
  private static final int RECORDS = 20;

  private static SimDisk withSnapshot() throws Exception {
    SimDisk disk = new SimDisk("from");
    WalOptions options = WalOptions.of(Variant.SYNC).withSegmentBytes(32 << 10);
    try (LogStore store = LogStore.open(disk, LogOpener.of(options), StoreOptions.MANUAL)) {
      for (int i = 0; i < RECORDS; i++) {
        store.put(Bytes.utf8("key" + i), Bytes.utf8("value" + i));
      }
      assertEquals(RECORDS, store.snapshot());
    }
    return disk;
  }

  private static SimDisk withCopy(int partBytes) throws Exception {
    SnapshotCopies from = SnapshotCopies.in(withSnapshot());
    SimDisk disk = new SimDisk("to");
    SnapshotCopies to = SnapshotCopies.in(disk);
    long offset = 0;
    while (offset < from.sizeBytes(RECORDS)) {
      ByteBuffer part = from.read(RECORDS, offset, partBytes);
      to.write(RECORDS, offset, part);
      offset += part.remaining();
    }
    to.seal(RECORDS);
    return disk;
  }

  @Test
  void shouldShowACopyToNobodyBeforeItIsPublishedAndKeepItThen() throws Exception {
    SimDisk disk = withCopy(100);
    assertEquals(0, SnapshotCopies.in(disk).newestLsn());
    SnapshotCopies.in(disk).publish(RECORDS);
    SimDisk found = disk.crashLosingAll(CrashClass.POWER);
    assertEquals(RECORDS, SnapshotCopies.in(found).newestLsn());
  }

  // Who hears of it forgets the records that it stands for.
  @Test
  void shouldReportNoSnapshotWhoseNameACrashTakesBack() throws Exception {
    SimDisk disk = withCopy(1 << 20);
    disk.rename(SnapshotName.temporary(RECORDS), SnapshotName.of(RECORDS)); // as a store does
    assertEquals(RECORDS, SnapshotCopies.in(disk).newestLsn());
    SimDisk found = disk.crashLosingAll(CrashClass.POWER);
    assertEquals(RECORDS, SnapshotCopies.in(found).newestLsn());
  }

  @Test
  void shouldRefuseACopyThatIsNotWhole() throws Exception {
    SnapshotCopies from = SnapshotCopies.in(withSnapshot());
    SnapshotCopies to = SnapshotCopies.in(new SimDisk("to"));
    to.write(RECORDS, 0, from.read(RECORDS, 0, 100));
    assertThrows(CorruptSnapshotException.class, () -> to.seal(RECORDS));
    assertThrows(NoSuchFileException.class, () -> from.read(RECORDS + 1, 0, 100));
  }

  @Test
  void shouldNotDeleteASnapshotForACopyThatIsGone() throws Exception {
    SimDisk disk = new SimDisk("replica");
    Backups.touch(disk, SnapshotName.of(1));
    SnapshotCopies.in(disk).publish(2);
    assertEquals(List.of(SnapshotName.of(1)), disk.list());
  }

  @Test
  void shouldCheckALargeSnapshotInStepsUpToItsLastByte() throws Exception {
    SimDisk disk = new SimDisk("large");
    try (LogStore large = Backups.store(disk)) {
      large.put(Bytes.utf8("a"), Bytes.of(new byte[600_000]));
      String name = SnapshotName.of(large.snapshot());
      disk.corrupt(name, disk.entry(name).sizeBytes() - 1, 0);
    }
    SnapshotCopies.Check check = SnapshotCopies.in(disk).check(1);
    assertFalse(check.advance());
    assertThrows(CorruptSnapshotException.class, check::advance);
  }
}
