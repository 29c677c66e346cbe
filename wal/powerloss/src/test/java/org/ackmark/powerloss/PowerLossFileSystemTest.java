package org.ackmark.powerloss;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.ackmark.wal.sim.CrashedException;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.Strictness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a loss of power leaves of a program's files, and what is reported to a test. */
class PowerLossFileSystemTest {
  private final PowerLossFileSystem disk = new PowerLossFileSystem();
  private final Path top = disk.getPath("/");

  private static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  /** The texts that seeds find in a file; {@code "none"} where there is no such file. */
  private Set<String> texts(String file) throws IOException {
    Set<String> texts = new TreeSet<>();
    for (long seed = 0; seed < 100; seed++) {
      Path found = disk.afterPowerLoss(seed).getPath(file);
      texts.add(Files.exists(found) ? Files.readString(found) : "none");
    }
    return texts;
  }

  @Test
  void shouldLoseNamesSizesAndContentsSeparately() throws IOException {
    Path file = Files.writeString(top.resolve("f"), "ab");
    assertEquals(Set.of("", "\0\0", "ab", "none"), texts("/f"));

    force(file);
    assertEquals(Set.of("ab", "none"), texts("/f"));

    force(top);
    assertEquals(Set.of("ab"), texts("/f"));
  }

  @Test
  void shouldKeepTheNameOfASyncedFileInAJournal() throws IOException {
    PowerLossFileSystem journal = new PowerLossFileSystem(Strictness.ORDERED);
    force(Files.writeString(journal.getPath("f"), "ab"));
    for (long seed = 0; seed < 20; seed++) {
      assertEquals("ab", Files.readString(journal.afterPowerLoss(seed).getPath("f")));
    }
  }

  @Test
  void shouldLoseAFileWhoseDirectorysNameWasNotSynced() throws IOException {
    Path directory = Files.createDirectories(top.resolve("a/b"));
    force(Files.writeString(directory.resolve("f"), "ab"));
    force(directory);
    force(top);
    assertEquals(Set.of("ab", "none"), texts("/a/b/f"));

    force(top.resolve("a"));
    assertEquals(Set.of("ab"), texts("/a/b/f"));
  }

  @Test
  void shouldKeepWhatWasWrittenWithDsync() throws Exception {
    Path file = top.resolve("f");
    Files.createFile(file);
    disk.sync();
    disk.cutPowerDuring(
        () -> Files.write(file, new byte[2000], StandardOpenOption.DSYNC, StandardOpenOption.WRITE),
        found -> assertTrue(Files.size(found.getPath("/f")) <= 2000));
    assertEquals(List.of(), disk.disk().unsynced());
  }

  @Test
  void shouldNameTheOperationTheSeedAndWhatWasNotSynced() throws Exception {
    Files.writeString(top.resolve("f"), "old");
    disk.sync();
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () ->
                disk.cutPowerDuring(
                    () -> {
                      Files.writeString(top.resolve("g"), "new");
                      Files.move(
                          top.resolve("g"), top.resolve("f"), StandardCopyOption.ATOMIC_MOVE);
                    },
                    found ->
                        assertFalse(Files.readString(found.getPath("/f")).isEmpty(), "empty")));
    String report = failure.getMessage();
    assertTrue(report.matches("(?s)Power lost after: rename g \\(seed=\\d+\\).*empty.*"), report);
    assertTrue(report.contains("contents of f\n"), report);
    assertTrue(report.contains("size of f: 3 bytes, durable 0\n"), report);
    assertTrue(report.contains("rename of g to f\n"), report);
    assertTrue(report.endsWith("Found afterwards:\n    f, 0 bytes"), report);
    assertTrue(failure.getCause().getMessage().contains("empty"));
  }

  @Test
  void shouldFindThatAMoveWithoutAtomicMoveDeletesTheOldFileFirst() throws Exception {
    Files.writeString(top.resolve("f"), "old");
    Files.writeString(top.resolve("g"), "new");
    disk.sync();
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () ->
                disk.cutPowerDuring(
                    () ->
                        Files.move(
                            top.resolve("g"),
                            top.resolve("f"),
                            StandardCopyOption.REPLACE_EXISTING),
                    found -> Files.readString(found.getPath("/f"))));
    assertTrue(
        failure.getMessage().startsWith("Power lost after: delete f "), failure.getMessage());
    assertEquals(NoSuchFileException.class, failure.getCause().getClass());
  }

  /** Each thread notes what it has synced; the check compares with the notes while all wait. */
  @Test
  void shouldNotBlameThreadsThatSyncWhileOthersAreChecked() throws Exception {
    ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
    int[] checks = {0};
    disk.cutPowerDuring(
        2,
        () -> {
          List<Thread> threads = new ArrayList<>();
          for (int i = 0; i < 4; i++) {
            String name = "f" + i;
            threads.add(Thread.ofPlatform().start(() -> writeFiles(name, acknowledged)));
          }
          for (Thread thread : threads) {
            thread.join();
          }
        },
        found -> {
          checks[0]++;
          for (String name : acknowledged) {
            assertEquals(name, Files.readString(found.getPath("/" + name)));
          }
        });
    assertEquals(16, acknowledged.size());
    assertTrue(checks[0] > 64, "checks=" + checks[0]);
  }

  private void writeFiles(String prefix, ConcurrentLinkedQueue<String> acknowledged) {
    try {
      for (int i = 0; i < 4; i++) {
        String name = prefix + "-" + i;
        force(Files.writeString(top.resolve(name), name));
        force(top);
        acknowledged.add(name);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldCutThePowerOfARecoveryToo() throws Exception {
    Files.writeString(top.resolve("f"), "old");
    disk.sync();
    int[] nested = {0};
    disk.cutPowerDuring(
        3,
        () -> Files.writeString(top.resolve("f.next"), "new"),
        found ->
            found.cutPowerDuring(
                3,
                () -> Files.deleteIfExists(found.getPath("/f.next")),
                again -> {
                  nested[0]++;
                  assertEquals("old", Files.readString(again.getPath("/f")));
                }));
    assertTrue(nested[0] > 10, "nested=" + nested[0]);
  }

  @Test
  void shouldStopACheckThatLooksAtTheWrongDisk() {
    Path file = top.resolve("f");
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () -> disk.cutPowerDuring(() -> Files.createFile(file), found -> Files.exists(file)));
    assertEquals(IllegalStateException.class, failure.getCause().getClass());
  }

  @Test
  void shouldFailWhenTheBodyWritesElsewhere(@TempDir Path elsewhere) {
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () ->
                disk.cutPowerDuring(
                    () -> Files.writeString(elsewhere.resolve("f"), "new"), found -> {}));
    assertTrue(failure.getMessage().contains("changed nothing"), failure.getMessage());
  }

  @Test
  void shouldThrowWhatTheBodyThrows() {
    assertThrows(
        NoSuchFileException.class,
        () -> disk.cutPowerDuring(() -> Files.delete(top.resolve("f")), found -> {}));
    assertThrows(
        IllegalArgumentException.class, () -> disk.cutPowerDuring(0, () -> {}, found -> {}));
  }

  @Test
  void shouldFailFromAChosenOperationOn() throws IOException {
    Path file = Files.createFile(top.resolve("f"));
    disk.disk().crashAt(disk.disk().operations() + 1, 1);

    assertThrows(CrashedException.class, () -> Files.writeString(file, "ab"));
    assertThrows(CrashedException.class, () -> Files.size(file));
    assertFalse(Files.exists(disk.afterPowerLoss(1).getPath("/g")));
  }

  @Test
  void shouldFailASyncThatWasPlannedToFail() throws IOException {
    Path file = Files.writeString(top.resolve("f"), "ab");
    disk.disk().faults().fail(Operation.Kind.SYNC, 1);
    assertThrows(IOException.class, () -> force(file));
  }

  @Test
  void shouldSayWhatToDoInsteadOfMappingOrTakingAFile() throws IOException {
    Path file = Files.writeString(top.resolve("f"), "ab");
    assertTrue(
        assertThrows(UnsupportedOperationException.class, file::toFile)
            .getMessage()
            .contains("take a Path"));
    try (FileChannel channel = FileChannel.open(file)) {
      assertTrue(
          assertThrows(
                  UnsupportedOperationException.class,
                  () -> channel.map(FileChannel.MapMode.READ_ONLY, 0, 1))
              .getMessage()
              .contains("read and write through the channel"));
    }
  }

  @Test
  void shouldLockAFileOnceInThisProcess() throws IOException {
    Path file = Files.createFile(top.resolve("lock"));
    FileLock last;
    try (FileChannel one = FileChannel.open(file, StandardOpenOption.WRITE);
        FileChannel two = FileChannel.open(file, StandardOpenOption.WRITE)) {
      FileLock lock = one.lock();
      assertThrows(OverlappingFileLockException.class, two::tryLock);
      lock.release();
      assertFalse(lock.isValid());
      last = two.lock(0, 10, false);
      assertTrue(one.tryLock(10, 10, false).isValid());
      disk.sync();
      Path found = disk.afterPowerLoss(1).getPath("/lock");
      try (FileChannel afterwards = FileChannel.open(found, StandardOpenOption.WRITE)) {
        assertTrue(afterwards.tryLock().isValid(), "a loss of power ends all locks");
      }
    }
    assertFalse(last.isValid());
  }

  @Test
  void shouldCloseTheChannelOfAnInterruptedThread() throws IOException {
    FileChannel channel =
        FileChannel.open(top.resolve("f"), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    Thread.currentThread().interrupt();
    assertThrows(
        ClosedByInterruptException.class,
        () -> channel.write(ByteBuffer.wrap("ab".getBytes(UTF_8))));
    assertTrue(Thread.interrupted());
    assertFalse(channel.isOpen());
    assertEquals(0, Files.size(top.resolve("f")));
  }

  @Test
  void shouldKeepTimes() throws IOException {
    Path file = Files.createFile(top.resolve("f"));
    assertTrue(Files.getLastModifiedTime(file).toMillis() > 0);
    FileTime time = FileTime.fromMillis(1_000);
    Files.setLastModifiedTime(file, time);
    assertEquals(time, Files.getAttribute(file, "lastModifiedTime"));
    Files.copy(file, top.resolve("g"), StandardCopyOption.COPY_ATTRIBUTES);
    assertEquals(time, Files.getLastModifiedTime(top.resolve("g")));
    assertThrows(IllegalArgumentException.class, () -> Files.getAttribute(file, "basic:colour"));
  }

  @Test
  void shouldRefuseCallsAfterItIsClosed() {
    disk.close();
    assertThrows(ClosedFileSystemException.class, () -> Files.size(top));
  }
}
