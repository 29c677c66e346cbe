package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.DirectoryException.Reason;
import org.ackmark.bench.machine.DirectoryLock;
import org.ackmark.bench.machine.KernelFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkDirectoryIT {
  @TempDir Path temporary;

  private static void assertRefused(Reason reason, Path directory) {
    DirectoryException refused =
        assertThrows(DirectoryException.class, () -> WorkDirectory.claim(directory));
    assertEquals(reason, refused.reason());
  }

  @Test
  void shouldMakeTheDirectoryAndDeleteItsFolders() throws IOException {
    Path path = temporary.resolve("ackmark-data");
    Path folder;
    try (WorkDirectory directory = WorkDirectory.claim(path)) {
      folder = directory.folder("probe");
      Files.createDirectories(folder.resolve("deep"));
      Files.createFile(folder.resolve("deep/file"));
      directory.requireFree(1);
    }
    assertFalse(Files.exists(folder));
    assertTrue(Files.exists(path.resolve(Marker.NAME)));
  }

  @Test
  void shouldNotMakeParents() {
    assertRefused(Reason.MISSING, temporary.resolve("missing/ackmark-data"));
  }

  @Test
  void shouldRefuseAFile() throws IOException {
    assertRefused(Reason.NOT_A_DIRECTORY, Files.createFile(temporary.resolve("file")));
  }

  @Test
  void shouldRefuseFilesOfSomebodyElseAndTouchNone() throws IOException {
    Path thesis = Files.writeString(temporary.resolve("thesis.tex"), "precious");
    assertRefused(Reason.FOREIGN_FILES, temporary);
    assertEquals("precious", Files.readString(thesis));
    assertFalse(Files.exists(temporary.resolve(Marker.NAME)));
  }

  @Test
  void shouldAcceptAFreshFileSystem() throws IOException {
    Files.createDirectory(temporary.resolve("lost+found"));
    WorkDirectory.claim(temporary).close();
  }

  @Test
  void shouldBeClaimedOnce() throws IOException {
    try (WorkDirectory first = WorkDirectory.claim(temporary)) {
      assertRefused(Reason.IN_USE, first.path());
    }
    WorkDirectory.claim(temporary).close();
  }

  @Test
  void shouldRefuseWhileAnotherProcessHoldsItAndCleanUpWhenThatWasKilled() throws Exception {
    Process other = LockHolder.start(temporary);
    try {
      assertRefused(Reason.IN_USE, temporary);
      assertEquals(
          Optional.of(other.pid()),
          OtherRuns.holder(temporary.resolve(DirectoryLock.FILE), KernelFiles.live()));
      String expected = "another ackmark in this directory, process " + other.pid();
      assertTrue(OtherRuns.find(temporary, KernelFiles.live()).contains(expected), expected);
    } finally {
      other.destroyForcibly().waitFor();
    }
    assertTrue(Files.exists(temporary.resolve("left-behind/data")));
    try (WorkDirectory _ = WorkDirectory.claim(temporary)) {
      assertFalse(Files.exists(temporary.resolve("left-behind")));
    }
  }

  @Test
  void shouldFollowNoLinkWhenItDeletes() throws IOException {
    Path outside = Files.createDirectory(temporary.resolve("outside"));
    Files.createFile(outside.resolve("precious"));
    try (WorkDirectory directory = WorkDirectory.claim(temporary.resolve("data"))) {
      Files.createSymbolicLink(directory.folder("run").resolve("link"), outside);
    }
    assertTrue(Files.exists(outside.resolve("precious")));
  }

  @Test
  void shouldDeleteNothingOutsideThatAMarkerNames() throws IOException {
    Path data = Files.createDirectory(temporary.resolve("data"));
    Path outside = Files.createFile(temporary.resolve("precious"));
    Files.writeString(data.resolve(Marker.NAME), "folder ../precious\nfolder .\nfolder /\n");
    WorkDirectory.claim(data).close();
    assertTrue(Files.exists(outside));
  }

  @Test
  void shouldEmptyAFolderThatIsMadeAgain() throws IOException {
    try (WorkDirectory directory = WorkDirectory.claim(temporary)) {
      Files.createFile(directory.folder("run").resolve("old"));
      assertFalse(Files.exists(directory.folder("run").resolve("old")));
      assertThrows(IllegalArgumentException.class, () -> directory.folder("../up"));
    }
  }

  /** On btrfs a file reports its subvolume's device, but the lock table shows the mounted one. */
  @Test
  void shouldFindALockOnBtrfs() throws IOException {
    Path file = Files.createFile(temporary.resolve("locked"));
    long inode = (Long) Files.getAttribute(file, "unix:ino");
    KernelFiles files =
        CannedTree.lay(
            """
            proc/self/mountinfo
            | 26 1 0:40 / / rw - btrfs /dev/sda1 rw
            proc/locks
            | 1: POSIX  ADVISORY  WRITE 4711 00:28:INODE 0 EOF
            """
                .replace("INODE", Long.toString(inode)),
            temporary.resolve("canned"));
    assertEquals(Optional.of(4711L), OtherRuns.holder(file, files));

    // the same inode of another subvolume
    Path other = Files.createFile(temporary.resolve("other"));
    Path descriptors = Files.createDirectories(temporary.resolve("canned/proc/4711/fd"));
    Files.createSymbolicLink(descriptors.resolve("3"), other);
    assertEquals(Optional.empty(), OtherRuns.holder(file, files));
    Files.createSymbolicLink(descriptors.resolve("4"), file);
    assertEquals(Optional.of(4711L), OtherRuns.holder(file, files));
  }

  @Test
  void shouldFindALockInTheKernelsTable() throws IOException {
    Path file = Files.createFile(temporary.resolve("locked"));
    String place = OtherRuns.deviceAndInode(file).orElseThrow();
    Path root = Files.createDirectories(temporary.resolve("canned/proc")).getParent();
    Files.writeString(
        root.resolve("proc/locks"),
        "1: FLOCK  ADVISORY  WRITE 17 00:01:5 0 EOF\n"
            + "2: POSIX  ADVISORY  WRITE 4711 "
            + place
            + " 0 EOF\n");
    assertEquals(Optional.of(4711L), OtherRuns.holder(file, KernelFiles.under(root)));
    assertEquals(
        Optional.empty(), OtherRuns.holder(temporary.resolve("none"), KernelFiles.under(root)));
  }
}
