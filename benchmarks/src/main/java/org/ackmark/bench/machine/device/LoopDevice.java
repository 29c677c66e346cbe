package org.ackmark.bench.machine.device;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.process.AwakeClock;

/**
 * A loop device (loop(4)) owned by this process. This process keeps the device open, because the
 * kernel detaches the device once it is neither open nor mounted. An unmounted device is therefore
 * detached when the process exits.
 *
 * <p>Because the device stays open, its cached pages survive from one mount to the next. Call
 * {@link #dropCache} after changing the backing file.
 */
record LoopDevice(Path path, int fd) implements AutoCloseable {
  /** The flag that passes writes to the backing file unchanged, without the page cache. */
  static final int DIRECT_IO = 16;

  private static final int AUTOCLEAR = 4;

  private static final long LOOP_CONFIGURE = 0x4C0A;
  private static final long LOOP_CTL_GET_FREE = 0x4C82;
  private static final long BLKFLSBUF = IoctlNumbers.HERE.flushBuffers();

  /** {@code struct loop_config} of linux/loop.h, and the flags within its {@code info}. */
  private static final int CONFIG_BYTES = 304;

  private static final int CONFIG_INFO_OFFSET = 8;
  private static final int INFO_FLAGS_OFFSET = 52;

  /** Another process may take a free device between the search and the configuration. */
  private static final int TRIES = 100;

  static final int O_EXCL = 0x80;
  private static final int DETACH_TIMEOUT_MS = 10_000;

  private static final int POLL_INTERVAL_NS = 100_000;

  /**
   * Returns a device over the open file {@code backingFd}, which the kernel then holds open itself.
   */
  static LoopDevice over(int backingFd, int flags) throws IOException {
    int control = SystemCalls.openOrThrow("/dev/loop-control", SystemCalls.O_RDWR);
    try {
      for (int i = 0; i < TRIES; i++) {
        long number =
            SystemCalls.checked(
                SystemCalls.ioctl(control, LOOP_CTL_GET_FREE, 0), "get a free loop device");
        Path path = node(number);
        int fd = SystemCalls.openOrThrow(path.toString(), SystemCalls.O_RDWR);
        int result = configure(fd, backingFd, flags | AUTOCLEAR);
        if (result == 0) {
          return new LoopDevice(path, fd);
        }
        SystemCalls.close(fd);
        if (result != -SystemCalls.EBUSY) {
          SystemCalls.checked(result, "configure " + path);
        }
      }
      throw new IOException(
          "could not attach a loop device because other processes kept claiming the free devices:"
              + " tries="
              + TRIES);
    } finally {
      SystemCalls.close(control);
    }
  }

  /**
   * Flushes and drops the kernel's cached pages of the device. Call it before the backing file
   * changes, and again afterwards, because other processes may read the device in between.
   *
   * @throws IOException if a file system is mounted on it
   */
  void dropCache() throws IOException {
    AwakeClock clock = new AwakeClock();
    int exclusive = claim(path);
    while (exclusive == -SystemCalls.EBUSY
        && !isMounted()
        && clock.elapsedNs() < DETACH_TIMEOUT_MS * 1_000_000L) {
      LockSupport.parkNanos(POLL_INTERVAL_NS); // another process may look at it for a moment
      exclusive = claim(path);
    }
    SystemCalls.checked(exclusive, "open " + path + " exclusively (it must be unmounted)");
    SystemCalls.checked(SystemCalls.ioctl(fd, BLKFLSBUF, 0), "drop the page cache of " + path);
  }

  private boolean isMounted() {
    return Mount.all(KernelFiles.live()).stream()
        .anyMatch(mount -> mount.source().equals(path.toString()));
  }

  /** Opens a device exclusively and closes it again. Returns 0, or a negated error number. */
  static int claim(Path device) {
    int fd = SystemCalls.open(device.toString(), SystemCalls.O_RDONLY | O_EXCL);
    return fd < 0 ? fd : SystemCalls.close(fd);
  }

  @Override
  public void close() throws IOException {
    String backing = backing(path);
    SystemCalls.checked(SystemCalls.close(fd), "close " + path);
    AwakeClock clock = new AwakeClock();
    while (!backing.isEmpty() && backing.equals(backing(path))) {
      if (clock.elapsedNs() > DETACH_TIMEOUT_MS * 1_000_000L) {
        throw new IOException(path + " is still in use and will be detached when released");
      }
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
  }

  /** Returns the kernel's name for the backing file of a loop device; empty if it has none. */
  static String backing(Path device) {
    Path folder = Path.of("/sys/block").resolve(device.getFileName());
    return KernelFiles.text(folder.resolve("loop/backing_file")).orElse("");
  }

  /** Attaches a backing file to a free device. Returns 0, or a negated error number. */
  private static int configure(int fd, int backingFd, int flags) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment config = arena.allocate(CONFIG_BYTES, Long.BYTES);
      config.set(JAVA_INT, 0, backingFd);
      config.set(JAVA_INT, CONFIG_INFO_OFFSET + INFO_FLAGS_OFFSET, flags);
      return SystemCalls.ioctl(fd, LOOP_CONFIGURE, config.address());
    }
  }

  /**
   * Returns the device file, and creates it if necessary: a container's {@code /dev} lacks devices
   * that were added after its start.
   */
  private static Path node(long number) throws IOException {
    Path path = Path.of("/dev/loop" + number);
    if (!Files.exists(path)) {
      AdminTools.run("mknod", "-m", "600", path.toString(), "b", "7", Long.toString(number));
    }
    return path;
  }
}
