package org.ackmark.wal.sim;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * A simulated in-memory disk that can lose unsynced data in a crash. The package documentation
 * describes the crash model.
 *
 * <p>Subdirectories are supported. Every method that takes a name also accepts a path from the
 * root, such as {@code "a/b"} or {@code "/a/b"}; {@code "."} is the root. A move to another
 * directory becomes durable when the target directory is synced.
 *
 * <p>Thread-safe. Operations take effect one after another, and only syncs take time ({@link
 * #syncDelay}). The same calls in the same order with the same seeds give the same bytes. {@link
 * #crash} returns a copy of the disk as a crash would leave it, and the original disk stays usable.
 * In contrast, {@link #kill} and a crash scheduled with {@link #crashAt} stop the original disk.
 * Afterwards, every call throws a {@link CrashedException}, except those that close a file or
 * release the lock.
 */
public final class SimDisk implements Disk {
  /** The unit that most devices keep or lose as a whole in a crash, in bytes. */
  public static final int SECTOR_BYTES = 512;

  private final Volume volume;

  /** Creates an empty directory with {@link Strictness#POSIX_WORST} and sectors of 512 bytes. */
  public SimDisk(String label) {
    this(label, Strictness.POSIX_WORST, SECTOR_BYTES);
  }

  /**
   * Creates an empty directory, whose name is durable.
   *
   * @param label the disk's name in messages
   * @param sectorBytes the unit that a crash keeps or loses as a whole: a power of two from 512 to
   *     4096
   */
  public SimDisk(String label, Strictness strictness, int sectorBytes) {
    this(
        new Volume(
            label,
            strictness,
            checkedSector(sectorBytes),
            new OperationInterceptor(new Faults(), Duration.ZERO)));
  }

  private SimDisk(Volume volume) {
    this.volume = volume;
  }

  private static int checkedSector(int sectorBytes) {
    boolean fits = sectorBytes >= SECTOR_BYTES && sectorBytes <= Inode.BLOCK_BYTES;
    if (!fits || Integer.bitCount(sectorBytes) != 1) {
      throw new IllegalArgumentException(
          "sectorBytes=%s, must be a power of two from %s to %s"
              .formatted(sectorBytes, SECTOR_BYTES, Inode.BLOCK_BYTES));
    }
    return sectorBytes;
  }

  /**
   * Returns another view of the same directory, as a second process would have it. Both share one
   * lock.
   */
  public SimDisk view() {
    return new SimDisk(volume);
  }

  /**
   * The attributes of a file or directory.
   *
   * @param id a unique ID that is stable across renames and crashes
   * @param sizeBytes 0 for a directory
   */
  public record Entry(long id, boolean isDirectory, long sizeBytes) {}

  /** The names of the files in descending order, so that no caller relies on an ascending list. */
  @Override
  public List<String> list() throws IOException {
    return volume.list(".", link -> !link.isDirectory());
  }

  /**
   * The names of the files and directories in a directory, in descending order.
   *
   * @throws java.nio.file.NotDirectoryException when it is a file
   */
  public List<String> list(String directory) throws IOException {
    return volume.list(directory, link -> true);
  }

  /**
   * Looks up a file or directory.
   *
   * @throws java.nio.file.NoSuchFileException when there is none
   */
  public Entry entry(String path) throws IOException {
    return volume.entry(path);
  }

  /**
   * Creates a directory. Its name is durable after a {@link #sync(String)} of the parent directory.
   */
  public void createDirectory(String path) throws IOException {
    volume.create(enter(Operation.Kind.CREATE, path, null), true);
  }

  /**
   * Gives the file {@code existing} one more name, a hard link. That is a creation: it is durable
   * after a {@link #sync(String)} of the directory that the new name is in.
   */
  public void link(String existing, String path) throws IOException {
    volume.link(enter(Operation.Kind.CREATE, path, null), existing);
  }

  @Override
  public LogFile create(String name, FileMethod method) throws IOException {
    return new SimFile(
        volume, volume.createFile(enter(Operation.Kind.CREATE, name, method)), method);
  }

  /**
   * Opens a file or directory. For a directory, {@link LogFile#sync} is equivalent to {@link
   * #sync(String)}, even after the directory is renamed or deleted.
   */
  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    return new SimFile(volume, volume.open(enter(Operation.Kind.OPEN, name, method)), method);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    volume.rename(enter(Operation.Kind.RENAME, from, null), to);
  }

  @Override
  public void delete(String name) throws IOException {
    volume.delete(enter(Operation.Kind.DELETE, name, null));
  }

  @Override
  public void sync() throws IOException {
    sync(".");
  }

  /**
   * Makes earlier creations, renames and deletions in one directory durable, but not in its
   * subdirectories.
   */
  public void sync(String directory) throws IOException {
    volume.syncDirectory(enter(Operation.Kind.SYNC_DIRECTORY, directory, null), null);
  }

  /**
   * Makes a range of an open file durable, as the kernel does after a write with {@code O_DSYNC}:
   * its sectors, a size that includes them, and earlier truncations. Other sectors stay as they
   * are. Unlike with {@link FileMethod#DSYNC}, a crash can come between the write and this sync.
   *
   * @throws IllegalArgumentException when this disk did not open the file, or the range is empty or
   *     not within the file
   */
  public void sync(LogFile file, long offset, long lengthBytes) throws IOException {
    if (!(file instanceof SimFile own) || !own.isOn(volume)) {
      throw new IllegalArgumentException("file=" + file + " was not opened by disk=" + this);
    }
    if (offset < 0 || lengthBytes < 1 || lengthBytes > own.sizeBytes() - offset) {
      throw new IllegalArgumentException(
          "offset=%s lengthBytes=%s: the range is empty or extends outside file=%s"
              .formatted(offset, lengthBytes, file));
    }
    own.sync(offset, lengthBytes);
  }

  private Operation enter(Operation.Kind kind, String name, FileMethod method) throws IOException {
    return volume.gate.enter(kind, name, method, 0, 0);
  }

  @Override
  public Closeable lock() throws IOException {
    return volume.lock(false);
  }

  @Override
  public Closeable lockShared() throws IOException {
    return volume.lock(true);
  }

  @Override
  public int blockBytes() {
    return Inode.BLOCK_BYTES;
  }

  /**
   * Returns a copy of the disk as a crash at this moment would leave it. The copy is unlocked and
   * has no open files, no planned failures and no hook, and counts its operations from 0. This disk
   * does not change. May be called after this disk has crashed, and from a hook.
   */
  public SimDisk crash(CrashClass crashClass, long seed) {
    return new SimDisk(volume.crash(crashClass, seed));
  }

  /**
   * Like {@link #crash}, but loses everything that may be lost, so only what was guaranteed is
   * left.
   */
  public SimDisk crashLosingAll(CrashClass crashClass) {
    return new SimDisk(volume.crashLosingAll(crashClass));
  }

  /** Crashes this disk now. Operations in progress are not durable. */
  public void kill() {
    volume.gate.kill();
  }

  /**
   * Crashes this disk during the operation with that {@link Operation#number}. The seed decides
   * whether nothing, a part or all of the operation reaches the kernel; none of it is durable.
   *
   * @throws IllegalArgumentException when that operation has already begun
   */
  public void crashAt(long operation, long seed) {
    volume.gate.crashAt(operation, seed);
  }

  /**
   * The number of the latest operation that changed the disk, which is the number of possible
   * {@link #crashAt} points.
   */
  public long operations() {
    return volume.gate.operations();
  }

  /** Returns the allocated space in bytes, including deleted files that are still open. */
  public long usedBytes() {
    return volume.usedBlocks() * Inode.BLOCK_BYTES;
  }

  /** The calls to the simulated kernel so far. */
  public OperationCounts counts() {
    return volume.gate.counts;
  }

  /** Returns the mutable fault injection settings of this disk. */
  public Faults faults() {
    return volume.gate.faults;
  }

  /**
   * Briefly describes each change that a power loss at this moment may undo, such as {@code "rename
   * of a to b"}. Empty when everything is durable. This is not an operation, and works after a
   * crash.
   */
  public List<String> unsynced() {
    return volume.unsynced();
  }

  /** Sets the hook that is called before every operation; replaces an earlier one. */
  public void hook(OperationHook hook) {
    volume.gate.hook(hook);
  }

  /** Sets how long each sync, and each write that syncs, takes from now on, also after a crash. */
  public void syncDelay(Duration delay) {
    volume.gate.syncDelay(delay);
  }

  /**
   * Returns a file's bytes as a reader sees them now. This is not an operation, and works after a
   * crash.
   */
  public byte[] contents(String name) throws IOException {
    return volume.contents(name);
  }

  /** Flips one stored bit, durably and in every version that a crash may leave. */
  public void corrupt(String name, long offset, int bit) throws IOException {
    volume.flip(name, offset, bit);
  }

  /** Truncates a stored file, durably and in every version that a crash may leave. */
  public void truncate(String name, long sizeBytes) throws IOException {
    volume.chop(name, sizeBytes);
  }

  /** The label, followed by the crashes since then and their seeds, which reproduce these bytes. */
  @Override
  public String toString() {
    return volume.label;
  }
}
