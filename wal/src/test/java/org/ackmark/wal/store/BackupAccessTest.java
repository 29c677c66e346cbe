package org.ackmark.wal.store;

import static org.ackmark.wal.store.Backups.keys;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.restored;
import static org.ackmark.wal.store.Backups.store;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogLockedException;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who can read a backup, and who can at the same time. */
class BackupAccessTest {
  @TempDir private Path root;

  private static void setMode(Path path, String mode) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private PosixDisk directory(String name, String mode) throws IOException {
    PosixDisk disk = new PosixDisk(root.resolve(name));
    setMode(root.resolve(name), mode);
    return disk;
  }

  @ParameterizedTest
  @CsvSource({
    "rwx------, rw-r--r--, rwx------, ------",
    "rwxr-xr-x, rw-------, rwx------, ------",
    "rwxr-x---, rw-r--r--, rwxr-x---, ---",
    "rwxr-xr-x, rw-r--r--, rwxr-xr-x, ''"
  })
  void shouldNotBeMoreReadableThanItsSource(
      String directory, String snapshot, String expected, String endOfFileModes) throws Exception {
    Disk backup = directory("backup", "rwxr-xr-x");
    try (LogStore source = store(directory("live", directory))) {
      put(source, "a");
      setMode(root.resolve("live").resolve(SnapshotName.of(source.snapshot())), snapshot);
      Backup.update(source, backup);
    }
    Backup.restore(backup, directory("restored", "rwxr-xr-x"));

    for (Path copy : List.of(root.resolve("backup"), root.resolve("restored"))) {
      // A private umask makes the source's other files, and so the copy, more private.
      boolean usual = mode(root.resolve("live/LOCK")).equals("rw-r--r--");
      assertEquals(usual ? expected : mode(copy), mode(copy));
      for (String name : new PosixDisk(copy).list()) {
        assertEquals(
            endOfFileModes, mode(copy.resolve(name)).substring(9 - endOfFileModes.length()));
      }
    }
  }

  @Test
  void shouldLeaveADirectoryOfAnotherOwnerAsItIsAndWriteOnlyToPrivateFiles() throws Exception {
    assumeTrue(
        Files.getAttribute(root, "unix:uid").equals(0), "only root can give a directory away");
    Disk backup = volume("backup");
    try (LogStore source = store(directory("live", "rwx------"))) {
      for (String key : List.of("a", "b")) {
        put(source, key);
        source.snapshot();
        Backup.update(source, backup);
      }
    }
    Backup.restore(backup, volume("restored"));
    assertEquals("rwxrwx---", mode(root.resolve("backup")));
    assertEquals("rwxrwx---", mode(root.resolve("restored")));
  }

  private Disk volume(String name) throws IOException {
    Disk disk = directory(name, "rwxrwx---");
    Files.setAttribute(root.resolve(name), "unix:uid", 65534);
    return new ForwardingDisk(disk) {
      @Override
      public void rename(String from, String to) throws IOException {
        assertEquals("rw-------", mode(root.resolve(name).resolve(from)));
        super.rename(from, to);
      }
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotMakeRestoresWaitForEachOtherButKeepWritersOut(boolean real) throws Exception {
    Disk backup = real ? new PosixDisk(root) : new SimDisk("backup");
    try (LogStore source = store(new SimDisk("live"))) {
      put(source, "a");
      Backup.update(source, backup);
      Backup.restore(
          backup,
          new SimDisk("first"),
          _ -> {
            assertEquals("a", keys(restored(backup)));
            assertEquals(1, real ? Backup.check(root) : Backup.check(backup));
            assertThrows(LogLockedException.class, () -> Backup.update(source, backup));
            assertThrows(LogLockedException.class, () -> log(backup));
          });
      Backup.update(source, backup);
    }
    try (var _ = log(backup)) {
      assertThrows(LogLockedException.class, () -> restored(backup));
    }
  }
}
