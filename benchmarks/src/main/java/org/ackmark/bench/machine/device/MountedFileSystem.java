package org.ackmark.bench.machine.device;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.util.Map.entry;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.ackmark.bench.process.AwakeClock;

/**
 * A mounted file system. Uses mount(2) and umount2(2) directly. Not thread-safe.
 *
 * <p>Mounting replays the journal, which reads and writes the device. Mounting therefore blocks if
 * the device blocks, and throws an {@link IOException} if the kernel rejects the file system.
 */
public record MountedFileSystem(Path device, Path folder) implements AutoCloseable {
  private static final int MNT_DETACH = 2;

  /** {@code FS_IOC_SHUTDOWN}, and its flag for "don't even write the journal". */
  private static final long SHUTDOWN = IoctlNumbers.HERE.shutDown();

  private static final int NO_LOG_FLUSH = 2;

  /** Other processes inspect new mounts briefly. A longer use is an error of the caller. */
  private static final int BUSY_TIMEOUT_MS = 10_000;

  private static final int FIRST_WAIT_MS = 20;
  private static final int POLL_INTERVAL_NS = 100_000;

  /**
   * Mounts {@code device} at {@code folder}, which is created if necessary and removed on unmount.
   *
   * @param options as after {@code mount -o}, or empty: {@code barrier=0} makes ext4 lose data on
   *     power loss. Options that a crash image needs, such as xfs's {@code nouuid}, are added.
   * @throws FileSystemException if the device stays busy or the directory can't be made, which says
   *     nothing about the file system
   */
  public static MountedFileSystem mount(
      Path device, Path folder, FileSystemType type, String options) throws IOException {
    Files.createDirectories(folder);
    MountOptions parsed = MountOptions.parse(type.withNeeded(options));
    try {
      UnmountAtExit.orMount(() -> mount(device, folder, type.text(), parsed));
    } catch (IOException e) {
      LeftoverMounts.removeFolder(folder);
      throw e;
    }
    return new MountedFileSystem(device, folder);
  }

  private static void mount(Path device, Path folder, String type, MountOptions options)
      throws IOException {
    // A child process holds this one's descriptors until it has started its program, also the one
    // with which LoopDevice.dropCache had the device to itself.
    int result =
        whileBusy(
            BUSY_TIMEOUT_MS,
            () ->
                SystemCalls.mount(
                    device.toString(), folder.toString(), type, options.flags(), options.data()));
    if (result == -SystemCalls.EBUSY) {
      throw new FileSystemException(
          device.toString(), null, "the device is in use by another process");
    }
    SystemCalls.checked(result, "mount " + device + " with " + type + " at " + folder);
  }

  /** Repeats a system call that fails with EBUSY, for a limited time. Returns its last result. */
  private static int whileBusy(int timeoutMs, IntSupplier call) {
    AwakeClock clock = new AwakeClock();
    int result = call.getAsInt();
    while (result == -SystemCalls.EBUSY && clock.elapsedNs() < timeoutMs * 1_000_000L) {
      LockSupport.parkNanos(POLL_INTERVAL_NS);
      result = call.getAsInt();
    }
    return result;
  }

  /**
   * Simulates a crash of the kernel: data that it has not written to the device by now is lost.
   * Afterwards every access fails with EIO until the next mount.
   *
   * @throws IOException on btrfs, which does not support it
   */
  public void shutDown() throws IOException {
    int fd = SystemCalls.openOrThrow(folder.toString(), SystemCalls.O_RDONLY);
    try (Arena arena = Arena.ofConfined()) {
      long flags = arena.allocateFrom(JAVA_INT, NO_LOG_FLUSH).address();
      SystemCalls.checked(SystemCalls.ioctl(fd, SHUTDOWN, flags), "shut down " + folder);
    } finally {
      SystemCalls.close(fd);
    }
  }

  /**
   * Unmounts the file system, which writes dirty data.
   *
   * @throws IOException if its files are still in use; then it is no longer visible in the
   *     directory, but stays mounted on its device until they are closed
   */
  @Override
  public void close() throws IOException {
    if (!unmount()) {
      SystemCalls.checked(-SystemCalls.EBUSY, "unmount " + device + " from " + folder);
    }
  }

  /** Like {@link #close}, but returns false if its files are still in use. */
  public boolean unmount() throws IOException {
    IntSupplier unmount = () -> SystemCalls.unmount(folder.toString(), 0);
    int result = whileBusy(FIRST_WAIT_MS, unmount);
    for (int ms = FIRST_WAIT_MS; result == -SystemCalls.EBUSY && ms < BUSY_TIMEOUT_MS; ms *= 2) {
      System.gc(); // nothing else unmaps a MappedByteBuffer, or closes a forgotten file
      result = whileBusy(ms, unmount);
    }
    if (result == -SystemCalls.EBUSY) {
      SystemCalls.unmount(folder.toString(), MNT_DETACH);
    }
    LeftoverMounts.removeFolder(folder);
    return result != -SystemCalls.EBUSY
        && SystemCalls.checked(result, "unmount " + device + " from " + folder) == 0
        && whileBusy(BUSY_TIMEOUT_MS, this::claimDevice) != -SystemCalls.EBUSY;
  }

  /**
   * Fails with EBUSY until the file system has made its last write. A mount namespace that began
   * meanwhile has a copy of the mount. Removing the directory detaches that, unless the namespace
   * is just ending; then its last process does so a moment later.
   */
  private int claimDevice() {
    return LoopDevice.claim(device);
  }

  /**
   * Mount options, converted from the syntax of mount(8) to the arguments of mount(2).
   *
   * @param flags of the mount, common to all file systems
   * @param data the file system's own, separated by commas
   */
  private record MountOptions(long flags, String data) {
    /** The flags of linux/mount.h. */
    private static final Map<String, Long> FLAGS =
        Map.ofEntries(
            entry("rw", 0L),
            entry("defaults", 0L),
            entry("ro", 1L),
            entry("nosuid", 1L << 1),
            entry("nodev", 1L << 2),
            entry("noexec", 1L << 3),
            entry("sync", 1L << 4),
            entry("dirsync", 1L << 7),
            entry("noatime", 1L << 10),
            entry("nodiratime", 1L << 11),
            entry("relatime", 1L << 21),
            entry("strictatime", 1L << 24),
            entry("lazytime", 1L << 25));

    static MountOptions parse(String text) {
      long flags = 0;
      List<String> data = new ArrayList<>();
      for (String option : text.split(",", -1)) {
        Long flag = FLAGS.get(option);
        if (flag != null) {
          flags |= flag;
        } else if (!option.isBlank()) {
          data.add(option);
        }
      }
      return new MountOptions(flags, String.join(",", data));
    }
  }
}
