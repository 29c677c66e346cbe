package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemoryDeviceIT {
  @TempDir private Path work;

  @Test
  void shouldHoldEachImageThatIsLoaded() throws IOException {
    RealMounts.need();
    long seed = Long.getLong("seed", 20_261_123);
    SplittableRandom random = new SplittableRandom(seed);
    PagedImage image = PagedImage.ofSize(1 << 20);
    try (MemoryDevice device = MemoryDevice.open("random", image.sizeBytes())) {
      for (int i = 0; i < 20; i++) {
        byte[] data = new byte[512 * (1 + random.nextInt(64))];
        random.nextBytes(data);
        image.write(512L * random.nextInt(1900), ByteBuffer.wrap(data));
        image.zero(512L * random.nextInt(1900), 512L * random.nextInt(100));
        device.load(image);
        byte[] expected = PagedImageTest.bytes(image);
        assertArrayEquals(expected, Files.readAllBytes(device.path()), "seed=" + seed + " i=" + i);
        assertArrayEquals(expected, PagedImageTest.bytes(device.contents()), "seed=" + seed);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldUndoTheWritesOfAMount(FileSystemType type) throws IOException {
    RealMounts.need(type);
    PagedImage empty = RealMounts.empty(type);
    try (MemoryDevice device = MemoryDevice.open("undone", empty.sizeBytes())) {
      for (int i = 0; i < 5; i++) {
        device.load(empty);
        try (MountedFileSystem volume =
            MountedFileSystem.mount(device.path(), work.resolve("m"), type, "")) {
          Path file = volume.folder().resolve("file");
          assertEquals(false, Files.exists(file), "round " + i);
          Files.write(file, new byte[1 << 20]);
          assertThrows(IOException.class, () -> device.load(empty), "while mounted");
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = "BTRFS", mode = EnumSource.Mode.EXCLUDE) // has no such call
  void shouldLoseUnsyncedDataInAKernelCrash(FileSystemType type) throws IOException {
    RealMounts.need(type);
    try (MemoryDevice device = MemoryDevice.open("dead", type.smallBytes())) {
      device.load(RealMounts.empty(type));
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), work.resolve("m"), type, "")) {
        Files.writeString(volume.folder().resolve("file"), "unsynced");
        volume.shutDown();
      }
      assertEquals("", RealMounts.recovered(device.contents(), type, work.resolve("r"), "file"));
    }
  }

  /** A mount that fails counts against the system that is tested. */
  @Test
  void shouldBeMountedThoughAnotherProcessHoldsItForAMoment() throws IOException {
    RealMounts.need(FileSystemType.EXT4);
    PagedImage empty = RealMounts.empty(FileSystemType.EXT4);
    try (MemoryDevice device = MemoryDevice.open("held", empty.sizeBytes())) {
      device.load(empty);
      int held = SystemCalls.open(device.path().toString(), LoopDevice.O_EXCL);
      SystemCalls.checked(held, "hold the device");
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)
          .execute(() -> SystemCalls.close(held));
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), work.resolve("m"), FileSystemType.EXT4, "")) {
        assertEquals(true, Files.exists(volume.folder().resolve("lost+found")));
      }
    }
  }
}
