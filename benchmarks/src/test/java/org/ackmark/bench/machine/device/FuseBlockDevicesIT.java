package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.ackmark.wal.io.NoSpaceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FuseBlockDevicesIT {
  private static final String WRITE_AND_SYNC = "dd if=/dev/zero of=file bs=4096 count=1 conv=fsync";

  @TempDir private Path work;

  @ParameterizedTest
  @EnumSource
  void shouldLoseUnsyncedDataInAPowerCut(FileSystemType type) throws Exception {
    RealMounts.need(type);
    VolatileImage disk = new VolatileImage(RealMounts.empty(type));
    PagedImage left;
    try (FuseBlockDevices devices = FuseBlockDevices.open(work);
        FuseBlockDevices.Device device = devices.attach("disk", disk);
        MountedFileSystem volume =
            MountedFileSystem.mount(device.path(), work.resolve("live"), type, "")) {
      String script = "echo safe >a && sync a && echo lost >b && cat b";
      assertEquals("lost", RealMounts.shell(volume.folder(), 0, script).strip());
      left = disk.afterPowerCut();
    }
    Path folder = work.resolve("recovered");
    assertEquals("safe", RealMounts.recovered(left, type, folder, "a"));
    assertEquals("", RealMounts.recovered(left, type, folder, "b"));
    assertEquals(
        "lost", RealMounts.recovered(disk.written(), type, folder, "b"), "written by unmount");
  }

  @ParameterizedTest
  @EnumSource(names = "BTRFS", mode = EnumSource.Mode.EXCLUDE) // it writes elsewhere, then syncs
  void shouldDistinguishAKernelCrashFromAPowerCut(FileSystemType type) throws Exception {
    RealMounts.need(type);
    VolatileImage disk = new VolatileImage(RealMounts.empty(type));
    PagedImage afterPowerCut;
    PagedImage afterPanic;
    try (FuseBlockDevices devices = FuseBlockDevices.open(work);
        FuseBlockDevices.Device device = devices.attach("disk", disk);
        MountedFileSystem volume =
            MountedFileSystem.mount(device.path(), work.resolve("live"), type, "")) {
      RealMounts.shell(volume.folder(), 0, WRITE_AND_SYNC);
      String direct = "printf %4096s direct | dd of=file bs=4096 conv=notrunc iflag=fullblock";
      RealMounts.shell(volume.folder(), 0, direct + " oflag=direct");
      afterPowerCut = disk.afterPowerCut();
      afterPanic = disk.written();
      volume.shutDown();
    }
    Path folder = work.resolve("recovered");
    assertEquals("direct", RealMounts.recovered(afterPanic, type, folder, "file"));
    assertEquals("\0".repeat(4096), RealMounts.recovered(afterPowerCut, type, folder, "file"));
  }

  @Test
  void shouldPassDiskErrorsToTheCallerOfSync() throws Exception {
    RealMounts.need(FileSystemType.EXT4);
    IOException badSector = new IOException("bad sector");
    assertEquals("", syncFailure(disk -> {}), "a disk without faults");
    assertTrue(syncFailure(disk -> disk.failWrites(badSector)).contains("Input/output error"));
    assertTrue(syncFailure(disk -> disk.failFlushes(badSector)).contains("Input/output error"));
    NoSpaceException full = new NoSpaceException("the pool is full");
    assertTrue(syncFailure(disk -> disk.failWrites(full)).contains("No space left on device"));
  }

  private String syncFailure(Consumer<VolatileImage> fault) throws Exception {
    VolatileImage disk = new VolatileImage(RealMounts.empty(FileSystemType.EXT4));
    try (FuseBlockDevices devices = FuseBlockDevices.open(work);
        FuseBlockDevices.Device device = devices.attach("disk", disk);
        MountedFileSystem volume =
            MountedFileSystem.mount(device.path(), work.resolve("live"), FileSystemType.EXT4, "")) {
      fault.accept(disk);
      return RealMounts.shell(volume.folder(), 0, WRITE_AND_SYNC + " 2>&1 | grep fsync || true");
    }
  }

  @Test
  void shouldReportABugOfAnImageOnClose() throws Exception {
    RealMounts.need(FileSystemType.EXT4);
    BlockImage faulty =
        new VolatileImage(PagedImage.ofSize(FileSystemType.EXT4.smallBytes())) {
          @Override
          public void read(long offset, ByteBuffer target) {
            throw new IllegalArgumentException("offset=" + offset);
          }
        };
    FuseBlockDevices devices = FuseBlockDevices.open(work);
    try (FuseBlockDevices.Device device = devices.attach("faulty", faulty)) {
      Path folder = work.resolve("live");
      assertThrows(
          IOException.class,
          () -> MountedFileSystem.mount(device.path(), folder, FileSystemType.EXT4, "").close());
    }
    IllegalStateException reported = assertThrows(IllegalStateException.class, devices::close);
    assertTrue(reported.getMessage().contains("offset="), reported.getMessage());
  }
}
