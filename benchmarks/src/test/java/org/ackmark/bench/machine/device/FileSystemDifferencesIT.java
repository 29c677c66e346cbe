package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.NoSpaceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests behaviour that differs between real file systems. */
class FileSystemDifferencesIT {
  private static final long SMALL_BYTES = 64 << 20;

  @TempDir private Path work;

  /** Each store into a mapping needs a new block there, also where the file has all of its own. */
  @Test
  void shouldFailALogInOrderWhenAStoreFindsAFullBtrfs() throws Exception {
    RealMounts.need(FileSystemType.BTRFS);
    WalOptions options = WalOptions.of(Variant.MMAP_GROUP).withSegmentBytes(1 << 20);
    try (MemoryDevice device = MemoryDevice.open("full", SMALL_BYTES)) {
      FileSystemType.BTRFS.make(device.path(), List.of("--mixed"));
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), work.resolve("m"), FileSystemType.BTRFS, "")) {
        Path log = volume.folder().resolve("log");
        long committed;
        Wal wal = Wal.open(log, options);
        try (Closeable _ = () -> closeFailed(wal)) {
          committed = commit(wal);
          fill(volume.folder().resolve("filler"));
          WalFailedException failed =
              assertThrows(
                  WalFailedException.class,
                  () -> {
                    while (true) {
                      commit(wal);
                    }
                  });
          Throwable cause = failed.getCause();
          while (cause instanceof WalFailedException) { // another thread of the log hit the error
            cause = cause.getCause();
          }
          assertInstanceOf(NoSpaceException.class, cause);
          assertTrue(failed.getMessage().contains("No space left"), failed::getMessage);
          assertThrows(WalFailedException.class, () -> commit(wal));
          committed = Math.max(committed, wal.durableLsn());
        }
        Files.delete(volume.folder().resolve("filler"));
        try (Wal reopened = Wal.open(log, options)) {
          assertTrue(reopened.appendedLsn() >= committed);
        }
      }
    }
  }

  /** Preparing a segment may fail the log between two commits, and then no record is at risk. */
  private static void closeFailed(Wal wal) throws IOException {
    if (wal.durableLsn() < wal.appendedLsn()) {
      assertThrows(WalFailedException.class, wal::close);
    } else {
      wal.close();
    }
  }

  private static long commit(Wal wal) throws IOException, InterruptedException {
    long lsn = wal.append(ByteBuffer.allocate(1000));
    wal.commit(lsn);
    return lsn;
  }

  private static void fill(Path file) throws IOException {
    byte[] bytes = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(bytes);
    try (var channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (int length = bytes.length; length >= 4096; length /= 4) {
        fill(channel, ByteBuffer.wrap(bytes, 0, length));
      }
    }
  }

  private static void fill(FileChannel channel, ByteBuffer bytes) {
    try {
      while (true) {
        channel.write(bytes.rewind());
        channel.force(false);
      }
    } catch (IOException e) {
      // the disk is full now
    }
  }

  @ParameterizedTest
  @CsvSource({"data=ordered, false", "data=journal, true"})
  void shouldDetectDirectWritesThatUseThePageCache(String options, boolean cached)
      throws IOException {
    RealMounts.need(FileSystemType.EXT4);
    try (MemoryDevice device = MemoryDevice.open("journal", SMALL_BYTES)) {
      FileSystemType.EXT4.make(device.path(), List.of());
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), work.resolve("m"), FileSystemType.EXT4, options)) {
        assertEquals(cached, DirectTrial.isCached(volume.folder()));
      }
    }
  }
}
