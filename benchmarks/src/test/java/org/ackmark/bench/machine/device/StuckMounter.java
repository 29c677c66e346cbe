package org.ackmark.bench.machine.device;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** A process that waits in the kernel for its own answer, which it never gives. */
final class StuckMounter {
  private StuckMounter() {}

  /** {@code args}: the work folder. */
  @SuppressWarnings("resource") // never reached
  public static void main(String[] args) throws Exception {
    Path work = Path.of(args[0]);
    BlockImage silent = new Silent(FileSystemType.EXT4.smallBytes());
    FuseBlockDevices.Device device = FuseBlockDevices.open(work).attach("silent", silent);
    MountedFileSystem.mount(device.path(), work.resolve("never"), FileSystemType.EXT4, "");
  }

  private record Silent(long sizeBytes) implements BlockImage {
    @Override
    public void read(long offset, ByteBuffer target) {
      System.out.println("mounting");
      while (true) {
        LockSupport.park();
      }
    }

    @Override
    public void write(long offset, ByteBuffer source) {}

    @Override
    public void flush() {}

    @Override
    public void zero(long offset, long lengthBytes) {}
  }
}
