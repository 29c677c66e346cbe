package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests behaviour that differs with older kernels, larger pages and remote files. */
class KernelDifferencesIT {
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({"4096, 256", "16384, 64", "65536, 16"})
  void shouldCountTheLargestRequestInPagesOfTheKernel(long pageBytes, int pages) {
    assertEquals(pages, FuseFormat.dataPages(pageBytes));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "16, 1"})
  void shouldMakeALoopDeviceWithItsFlags(int flags, String direct) throws IOException {
    RealMounts.need();
    Path file = Files.writeString(work.resolve("image"), "through the device ".repeat(4096));
    int backing = SystemCalls.open(file.toString(), SystemCalls.O_RDWR);
    Path device;
    try (LoopDevice loop = LoopDevice.over(backing, flags)) {
      device = loop.path();
      assertEquals(Files.readString(file), Files.readString(device));
      Path attributes = Path.of("/sys/block", device.getFileName().toString(), "loop");
      assertEquals("1", Files.readString(attributes.resolve("autoclear")).strip());
      assertEquals(direct, Files.readString(attributes.resolve("dio")).strip());
    } finally {
      SystemCalls.close(backing);
    }
    assertFalse(LoopDevice.backing(device).contains("image"));
  }

  @ParameterizedTest
  @CsvSource({"FDATASYNC", "FSYNC"})
  void shouldRetryASyncThatASignalInterrupted(FileMethod method) throws IOException {
    RealMounts.need();
    AtomicInteger flushes = new AtomicInteger();
    VolatileImage image =
        new VolatileImage(PagedImage.ofSize(1 << 20)) {
          @Override
          public synchronized void flush() throws IOException {
            if (flushes.incrementAndGet() < 3) {
              throw new InterruptedIOException();
            }
            super.flush();
          }
        };
    Images images = new Images();
    images.add("file", image);
    Path folder = work.resolve("far");
    FuseServer server = FuseServer.mount("far", folder, images);
    try (server;
        LogFile file = new PosixDisk(folder).open("file", method)) {
      file.sync();
      assertEquals(3, flushes.get());

      image.failFlushes(new IOException("bad sector"));
      IOException failed = assertThrows(IOException.class, file::sync);
      assertTrue(failed.getMessage().contains("errno=5"), failed::getMessage);
      assertEquals(4, flushes.get(), "a failed sync is not tried again");
    }
  }
}
