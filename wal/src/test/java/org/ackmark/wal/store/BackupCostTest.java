package org.ackmark.wal.store;

import static org.ackmark.wal.store.Backups.assertRefused;
import static org.ackmark.wal.store.Backups.commit;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.store;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** An update reads about what it adds, and what it leaves unread is checked on request. */
class BackupCostTest {
  private static final String LARGE = "x".repeat(2 << 20);
  private static final long LITTLE_BYTES = 128 << 10;

  private final SimDisk live = new SimDisk("live");
  private final SimDisk backup = new SimDisk("backup");
  private final AtomicLong readBytes = new AtomicLong();

  private void countReads() {
    readBytes.set(0);
    for (SimDisk disk : List.of(live, backup)) {
      disk.hook(
          step -> readBytes.addAndGet(step.kind() == Operation.Kind.READ ? step.lengthBytes() : 0));
    }
  }

  private List<String> segments() throws IOException {
    return backup.list().stream().filter(name -> name.startsWith("segment")).sorted().toList();
  }

  private void backUpLarge() throws Exception {
    try (Wal source = log(live)) {
      commit(source, LARGE);
      Backup.update(source, backup);
    }
  }

  @Test
  void shouldNotReadWhatBothHoldNorLeaveAFileForEachUpdate() throws Exception {
    backUpLarge();
    for (int i = 0; i < 5; i++) {
      try (Wal source = log(live)) {
        commit(source, "a");
        countReads();
        Backup.update(source, backup);
        assertTrue(readBytes.get() < LITTLE_BYTES, "bytes=" + readBytes);
      }
    }
    assertEquals(3, segments().size());
    assertEquals(6, Backup.check(backup));
    assertTrue(readBytes.get() > LARGE.length(), "the control");
  }

  @Test
  void shouldNotReadAnUnchangedSnapshot() throws Exception {
    try (LogStore source = store(live)) {
      source.put(Bytes.utf8("a"), Bytes.utf8(LARGE));
      source.snapshot();
      Backup.update(source, backup);
      put(source, "b");
      Backup.update(source, backup);
      put(source, "c");
      countReads();
      Backup.update(source, backup);
      assertTrue(readBytes.get() < LITTLE_BYTES, "bytes=" + readBytes);
    }
  }

  @Test
  void shouldFindDamageOnRequestAndALostFileAtOnce() throws Exception {
    backUpLarge();
    try (Wal source = log(live)) {
      backup.corrupt(segments().getFirst(), 1 << 20, 0);
      assertThrows(CorruptLogException.class, () -> Backup.check(backup));
      backup.delete(segments().getFirst());
      assertRefused("damaged", backup, () -> Backup.update(source, backup));
    }
  }

  @Test
  void shouldNotTakeOverADamagedEnd() throws Exception {
    backUpLarge();
    try (Wal source = log(live)) {
      commit(source, "b");
      Backup.update(source, backup);
      backup.corrupt(segments().get(1), 4096 + 40, 0);
      assertRefused("damaged", backup, () -> Backup.update(source, backup));
    }
  }
}
