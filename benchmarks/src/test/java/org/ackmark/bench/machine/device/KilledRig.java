package org.ackmark.bench.machine.device;

import java.nio.file.Path;

/** A process that mounts file systems on devices of both kinds, says so, and waits for its end. */
final class KilledRig {
  private KilledRig() {}

  /** {@code args}: the work folder. */
  @SuppressWarnings("resource") // what it leaves is the question
  public static void main(String[] args) throws Exception {
    Path work = Path.of(args[0]);
    PagedImage empty = Rig.empty(FileSystemType.EXT4);
    FuseBlockDevices.Device served = FuseBlockDevices.open(work).attach("served", empty);
    MountedFileSystem.mount(served.path(), work.resolve("served"), FileSystemType.EXT4, "");
    MemoryDevice memory = MemoryDevice.open("memory", empty.sizeBytes());
    memory.load(empty);
    MountedFileSystem.mount(memory.path(), work.resolve("memory"), FileSystemType.EXT4, "");
    System.out.println("mounted");
    Thread.sleep(Long.MAX_VALUE);
  }
}
