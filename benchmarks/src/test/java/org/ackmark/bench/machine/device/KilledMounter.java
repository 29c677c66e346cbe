package org.ackmark.bench.machine.device;

import java.nio.file.Path;

/**
 * A process that mounts file systems on devices of both kinds, reports that, and waits to be
 * killed.
 */
final class KilledMounter {
  private KilledMounter() {}

  /** {@code args}: the work folder. */
  @SuppressWarnings("resource") // the test examines what it leaves
  public static void main(String[] args) throws Exception {
    Path work = Path.of(args[0]);
    PagedImage empty = RealMounts.empty(FileSystemType.EXT4);
    FuseBlockDevices.Device served = FuseBlockDevices.open(work).attach("served", empty);
    MountedFileSystem.mount(served.path(), work.resolve("served"), FileSystemType.EXT4, "");
    MemoryDevice memory = MemoryDevice.open("memory", empty.sizeBytes());
    memory.load(empty);
    MountedFileSystem.mount(memory.path(), work.resolve("memory"), FileSystemType.EXT4, "");
    System.out.println("mounted");
    Thread.sleep(Long.MAX_VALUE);
  }
}
