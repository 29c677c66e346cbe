package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;

/**
 * A RAM-backed block device, used to mount thousands of post-crash disk images quickly.
 *
 * <p>Unlike a {@link FuseBlockDevices.Device}, this device does not use FUSE. It is far faster, and
 * this process can access files on it without the risk of a deadlock. The device neither records
 * nor drops writes. Not thread-safe.
 */
public final class MemoryDevice implements AutoCloseable {
  private static final int PAGE_BYTES = PagedImage.PAGE_BYTES;

  private final Arena arena = Arena.ofShared();
  private final int file;
  private final MemorySegment memory;
  private final LoopDevice loop;

  private MemoryDevice(int file, long sizeBytes) throws IOException {
    this.file = file;
    try (FileChannel channel =
        FileChannel.open(
            Path.of("/proc/self/fd/" + file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      memory =
          channel.map(FileChannel.MapMode.READ_WRITE, 0, sizeBytes, arena); // and sets the size
    }
    loop = LoopDevice.over(file, 0);
  }

  /**
   * Returns a device filled with zeros; {@code name} is for messages. Needs loop devices, not FUSE.
   */
  public static MemoryDevice open(String name, long sizeBytes) throws IOException {
    int file = SystemCalls.memoryFile(MountOwner.self().text() + "." + name);
    SystemCalls.checked(file, "create an in-memory file");
    try {
      return new MemoryDevice(file, sizeBytes);
    } catch (IOException e) {
      SystemCalls.close(file);
      throw e;
    }
  }

  public Path path() {
    return loop.path();
  }

  /**
   * Replaces the device's contents with {@code image}, which must have the same size. The device
   * must be unmounted. Only differing pages are copied, so undoing the previous mount's writes is
   * cheap.
   */
  public void load(PagedImage image) throws IOException {
    if (image.sizeBytes() != memory.byteSize()) {
      throw new IllegalArgumentException("sizeBytes=" + image.sizeBytes());
    }
    loop.dropCache();
    BitSet used = image.used();
    BitSet present = present();
    used.stream().forEach(page -> copy(image.page(page), page, present.get(page)));
    present.andNot(used);
    for (int page = present.nextSetBit(0); page >= 0; ) {
      int end = present.nextClearBit(page);
      punch(page, end - page);
      page = present.nextSetBit(end);
    }
    loop.dropCache();
  }

  /** Returns the device's contents. It must not be mounted. */
  public PagedImage contents() throws IOException {
    loop.dropCache();
    PagedImage image = PagedImage.ofSize(memory.byteSize());
    present().stream()
        .filter(page -> slice(page).mismatch(PagedImage.ZEROS) >= 0)
        .forEach(page -> image.write((long) page * PAGE_BYTES, slice(page).asByteBuffer()));
    return image;
  }

  /** Detaches the device; its file system must be unmounted first. */
  @Override
  public void close() throws IOException {
    try {
      loop.close();
    } finally {
      arena.close();
      SystemCalls.close(file);
    }
  }

  private void copy(MemorySegment wanted, int page, boolean compare) {
    MemorySegment held = slice(page);
    if (!compare || held.mismatch(wanted) >= 0) {
      held.copyFrom(wanted);
    }
  }

  private MemorySegment slice(int page) {
    return memory.asSlice((long) page * PAGE_BYTES, PAGE_BYTES);
  }

  private void punch(int page, int count) throws IOException {
    SystemCalls.checked(
        SystemCalls.punchHole(file, (long) page * PAGE_BYTES, (long) count * PAGE_BYTES),
        "free memory of " + path());
  }

  /** Returns the allocated pages. Reading any other page would allocate it. */
  private BitSet present() throws IOException {
    BitSet pages = new BitSet();
    long end = 0;
    while (true) {
      long start = SystemCalls.lseek(file, end, SystemCalls.SEEK_DATA);
      if (start < 0) {
        return pages; // no more data
      }
      end = SystemCalls.checked(SystemCalls.lseek(file, start, SystemCalls.SEEK_HOLE), "seek");
      pages.set((int) (start / PAGE_BYTES), (int) (end / PAGE_BYTES));
    }
  }
}
