package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A log's directory is on the device before the log is. */
class PosixDiskTest {
  @TempDir private Path temporary;
  private Path existing;
  private final List<Path> synced = new ArrayList<>();

  @BeforeEach
  void resolveLinks() throws IOException {
    existing = temporary.toRealPath();
  }

  @Test
  void shouldCreateMissingParentsAndSyncUpToTheFirstThatExisted() throws IOException {
    Path log = existing.resolve("a/b/log");
    new PosixDisk(log, synced::add);

    assertEquals(List.of(existing, existing.resolve("a"), existing.resolve("a/b")), synced);
  }

  @Test
  void shouldSyncTheNameOfADirectoryThatWasThereBeforeTheLog() throws IOException {
    Path log = Files.createDirectory(existing.resolve("log"));
    PosixDisk disk = new PosixDisk(log, synced::add);
    disk.lock().close();
    assertEquals(List.of(existing), synced);

    disk.lock().close();
    assertEquals(List.of(existing), synced, "it holds a log now");
  }

  @Test
  void shouldOpenALogWhoseParentsAreMissing() throws Exception {
    Path log = existing.resolve("a/b/log");
    WalOptions options = WalOptions.of(Variant.SYNC).withSegmentBytes(1 << 16);
    try (Wal wal = Wal.open(log, options)) {
      wal.commit(wal.append(ByteBuffer.allocate(10)));
    }
    try (Wal wal = Wal.open(log, options)) {
      assertEquals(1, wal.appendedLsn());
    }
  }

  @Test
  void shouldCreateTheDirectoryThatTheKernelMeansBehindALink() throws IOException {
    Files.createDirectories(existing.resolve("far/away"));
    Files.createSymbolicLink(existing.resolve("link"), existing.resolve("far/away"));

    new PosixDisk(existing.resolve("link/../log"), synced::add);

    assertTrue(Files.isDirectory(existing.resolve("far/log")));
  }

  /** The next file that is opened gets the number of the closed descriptor. */
  @ParameterizedTest
  @EnumSource(names = {"FDATASYNC", "DSYNC"})
  void shouldNotResizeAnotherFileThroughOneThatWasClosed(FileMethod method) throws IOException {
    PosixDisk disk = new PosixDisk(existing);
    LogFile closed = disk.create("closed", method);
    closed.close();
    try (LogFile other = disk.create("other", method)) {
      other.resize(8192);

      assertThrows(ClosedChannelException.class, () -> closed.resize(0));
      assertThrows(ClosedChannelException.class, () -> closed.reserve(1 << 16));
      assertThrows(ClosedChannelException.class, closed::sizeBytes);
      assertEquals(8192, other.sizeBytes());
    }
  }

  /** Which of the two happens depends on kernel and device. */
  @Test
  void shouldKeepTheBytesOfAFileWhetherOrNotTheDeviceCanZeroTheRest() throws IOException {
    byte[] before = {1, 2, 3};
    Path path = Files.write(existing.resolve("file"), before);
    try (LogFile file = new PosixDisk(existing).open("file", FileMethod.FDATASYNC)) {
      int sizeBytes = file.extendWithDeviceZeros(1 << 16) ? 1 << 16 : before.length;

      assertArrayEquals(Arrays.copyOf(before, sizeBytes), Files.readAllBytes(path));
    }
  }

  @Test
  void shouldRefuseAFileInPlaceOfADirectory() throws IOException {
    Path file = Files.createFile(existing.resolve("file"));

    assertThrows(NotDirectoryException.class, () -> new PosixDisk(file, synced::add));
    assertThrows(IOException.class, () -> new PosixDisk(file.resolve("log"), synced::add));
  }
}
