package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.sim.Strictness;

/**
 * An in-memory file system that simulates power loss, for testing code that persists data. Unsynced
 * data is lost, preserved or torn, depending on a random seed. Pass paths of this file system to
 * the code under test:
 *
 * {@snippet file="org/ackmark/powerloss/SettingsExampleTest.java" region="test"}
 *
 * That test fails if the code only writes a new file and renames it over the old one:
 *
 * {@snippet file="org/ackmark/powerloss/SettingsExampleTest.java" region="naive"}
 *
 * The failure message shows the last operation and the changes that were not yet synced:
 *
 * {@snippet file="org/ackmark/powerloss/SettingsExampleTest.java" region="report"}
 *
 * The test passes if the code syncs the file before the rename and the directory after it:
 *
 * {@snippet file="org/ackmark/powerloss/SettingsExampleTest.java" region="safe"}
 *
 * <p>A power loss can undo unsynced changes to a file's contents, size and name independently of
 * each other. {@link FileChannel#force} makes a file's contents and size durable; a write with
 * {@code DSYNC} or {@code SYNC} makes only the written bytes durable. Creating, linking, moving or
 * deleting a file becomes durable when the parent directory is synced with {@code
 * FileChannel.open(directory).force(true)}, as on Linux. Permissions and times are never lost.
 *
 * <p>Everything else behaves like the JDK on Linux, including the order of its system calls. For
 * example, {@code Files.move} without {@code ATOMIC_MOVE} deletes an existing target before it
 * renames the source. One user, who is not root, owns all files; the umask is 022, and the working
 * directory is {@code "/"}. Mapped files, {@link java.io.File}, watch services, and the attribute
 * views other than basic, owner and posix are not supported.
 *
 * <p>Thread-safe. Operations are serialised.
 */
public final class PowerLossFileSystem extends FileSystem {
  static final String SCHEME = "powerloss";
  private static final int SEEDS = 50;

  private final SimDisk disk;
  private final boolean found; // after a loss of power
  private final String detour;
  private final MetadataTable metadata; // guarded by disk, as is checking
  private final Directories directories;
  private final DiskProvider provider;
  private final DiskStore store;
  private final DiskLocks locks = new DiskLocks();
  private boolean checking;
  private volatile boolean open = true;

  /** Creates an empty file system that preserves as little unsynced data as POSIX allows. */
  public PowerLossFileSystem() {
    this(Strictness.POSIX_WORST);
  }

  /**
   * Creates an empty file system.
   *
   * @param strictness the ordering guarantees for unsynced changes; {@link Strictness#ORDERED}
   *     models ext4 and xfs
   */
  public PowerLossFileSystem(Strictness strictness) {
    this(new SimDisk("disk", strictness, SimDisk.SECTOR_BYTES), new MetadataTable(), false);
  }

  private PowerLossFileSystem(SimDisk disk, MetadataTable metadata, boolean found) {
    this.disk = disk;
    this.found = found;
    this.detour = found ? DiskPath.newDetour() : "";
    this.metadata = metadata;
    this.directories = new Directories(disk, metadata);
    this.provider = new DiskProvider(this, directories);
    this.store = new DiskStore(disk);
  }

  /** The code under test. */
  @FunctionalInterface
  public interface Body {
    /** Runs the code to completion. */
    void run() throws Exception;
  }

  /** Verifies the files that remain after a simulated power loss. */
  @FunctionalInterface
  public interface Check {
    /**
     * Verifies {@code found}; any exception or error fails the check. The check may modify {@code
     * found}, as recovery does, and may simulate further power losses on it.
     */
    void accept(PowerLossFileSystem found) throws Exception;
  }

  /**
   * Runs {@code body} once, simulating a power loss before each of its operations and after the
   * last. At each point, {@code check} is called with copies of the file system in possible crash
   * states, for 50 seeds. The body is not affected.
   *
   * <p>The check runs on the operation's thread while all other operations are blocked, so it can
   * compare the files with the writes that the body has recorded as acknowledged. The check must
   * use only paths of the file system passed to it.
   *
   * @throws AssertionError if a check fails; the message shows the last operation, the seed and the
   *     unsynced changes. Also thrown if the body does not modify this file system, which suggests
   *     that it uses other paths, unless this file system is itself the result of a power loss
   * @throws Exception any exception thrown by {@code body}
   */
  public void cutPowerDuring(Body body, Check check) throws Exception {
    cutPowerDuring(SEEDS, body, check);
  }

  /**
   * Like {@link #cutPowerDuring(Body, Check)}, but checks {@code seeds} crash states at each point.
   * Use fewer seeds if the check is slow.
   */
  public void cutPowerDuring(int seeds, Body body, Check check) throws Exception {
    if (seeds < 1) {
      throw new IllegalArgumentException("seeds=" + seeds + ", must be at least 1");
    }
    long operations = disk.operations();
    PowerCuts cuts = new PowerCuts(this, seeds, check);
    disk.hook(cuts);
    try {
      body.run();
      run(d -> cuts.cut());
    } catch (Throwable e) {
      cuts.throwFailure(e);
      throw e;
    } finally {
      disk.hook(operation -> {});
    }
    cuts.throwFailure(null);
    if (disk.operations() == operations && !found) {
      throw new AssertionError(
          "The code under test changed nothing on this file system. Check whether it creates paths"
              + " on the default file system, for example with Path.of(path.toString()).");
    }
  }

  /**
   * Returns a copy of this file system as a power loss at this moment could leave it. This file
   * system does not change. The same operations and the same seed give the same files.
   *
   * <p>Files in the copy have different file keys, and their real paths have a different string
   * form, such as {@code /power-loss-7/../index} (equal to {@code /index} as a path). Code that
   * tracks open files per JVM can therefore open the copies while the originals are still open.
   */
  public PowerLossFileSystem afterPowerLoss(long seed) {
    synchronized (disk) {
      return new PowerLossFileSystem(disk.crash(CrashClass.POWER, seed), metadata.copy(), true);
    }
  }

  /** Makes all files and directories durable, as the command {@code sync} does. */
  public void sync() throws IOException {
    run(d -> sync("."));
  }

  /** Bypasses the provider, since neither permissions nor symbolic links matter here. */
  private void sync(String path) throws IOException {
    try (LogFile file = disk.open(path, FileMethod.FSYNC)) {
      file.sync();
    }
    if (disk.entry(path).isDirectory()) {
      for (String name : disk.list(path)) {
        sync((path.equals(".") ? "/" : path + "/") + name);
      }
    }
  }

  /**
   * Returns the underlying simulated disk. Use it to crash at a given operation, which throws an
   * exception in the code under test ({@link SimDisk#crashAt}); to inject I/O errors, ignored
   * flushes or a full disk ({@link SimDisk#faults}); or to list unsynced changes ({@link
   * SimDisk#unsynced}).
   */
  public SimDisk disk() {
    return disk;
  }

  /** An operation on the disk. */
  interface Call<T> {
    T run(SimDisk disk) throws IOException;
  }

  /** An operation on the disk without a result. */
  interface Action {
    void run(SimDisk disk) throws IOException;
  }

  /** Runs one operation at a time, so that nothing is synced while a check looks at a copy. */
  <T> T call(Call<T> call) throws IOException {
    synchronized (disk) {
      if (!open) {
        throw new ClosedFileSystemException();
      }
      if (checking) {
        throw new IllegalStateException(
            "the check used a path from before the power loss; use paths of the file system that is"
                + " passed to the check");
      }
      return call.run(disk);
    }
  }

  /** Like {@link #call}, for operations without a result. */
  void run(Action action) throws IOException {
    call(d -> {
      action.run(d);
      return d;
    });
  }

  /** Sets whether a check runs on this thread, which must hold the lock. */
  void checking(boolean nowChecking) {
    checking = nowChecking;
  }

  DiskLocks locks() {
    return locks;
  }

  DiskPath own(Path path) {
    if (path instanceof DiskPath own && own.getFileSystem() == this) {
      return own;
    }
    throw new ProviderMismatchException("path=" + path + " belongs to a different file system");
  }

  MetadataTable metadata() {
    return metadata;
  }

  Directories directories() {
    return directories;
  }

  /** Returns what the texts of real paths begin with; see {@link DiskPath}. */
  String detour() {
    return detour;
  }

  /** Closes the file system: later calls throw a {@link ClosedFileSystemException}. */
  @Override
  public void close() {
    open = false;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public String getSeparator() {
    return "/";
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(getPath("/"));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return List.of(store);
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return Set.copyOf(DiskAttributeView.NAMES.values());
  }

  @Override
  public Path getPath(String first, String... more) {
    return DiskPath.parse(
        this,
        Stream.concat(Stream.of(first), Stream.of(more))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("/")));
  }

  @Override
  public PathMatcher getPathMatcher(String syntaxAndPattern) {
    PathMatcher matcher = FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
    return path ->
        matcher.matches(Path.of(path instanceof DiskPath own ? own.plainText() : path.toString()));
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    return new DiskUsers();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException("PowerLossFileSystem does not support WatchService");
  }

  /** Describes the simulated power losses, with their seeds, that produced this file system. */
  @Override
  public String toString() {
    return disk.toString();
  }
}
