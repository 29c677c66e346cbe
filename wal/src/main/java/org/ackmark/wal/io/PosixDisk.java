package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link Disk} implementation for a directory on the real file system. */
public final class PosixDisk implements Disk {
  /** The name of the lock file, which is empty and is never deleted. */
  public static final String LOCK_NAME = "LOCK";

  /** Suits nearly every device: logical blocks have 512 bytes or 4 KiB. */
  private static final int USUAL_BLOCK_BYTES = 4096;

  private static final Set<String> COPYING_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs");

  private final Path directory;
  private final DirectorySync directorySync;

  interface DirectorySync {
    void of(Path directory) throws IOException;
  }

  /**
   * Opens a directory. Creates the directory and its parents if they are missing; their names are
   * durable when this constructor returns.
   *
   * @throws NotDirectoryException when the path exists but is not a directory
   */
  public PosixDisk(Path directory) throws IOException {
    this(directory, PosixDisk::syncDirectory);
  }

  PosixDisk(Path directory, DirectorySync directorySync) throws IOException {
    this.directory = directory;
    this.directorySync = directorySync;
    createIfMissing(directory.toAbsolutePath());
    if (!Files.isDirectory(directory)) {
      throw new NotDirectoryException(directory.toString());
    }
  }

  private void createIfMissing(Path missing) throws IOException {
    if (!Files.exists(missing)) {
      createIfMissing(missing.getParent());
      Files.createDirectories(missing); // does not fail if another process was faster
      directorySync.of(missing.getParent());
    }
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).map(p -> p.getFileName().toString()).toList();
    } catch (UncheckedIOException e) { // of the stream
      throw e.getCause();
    }
  }

  @Override
  public LogFile create(String name, FileMethod method) throws IOException {
    return open(name, method, true);
  }

  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    return open(name, method, false);
  }

  private LogFile open(String name, FileMethod method, boolean create) throws IOException {
    Path path = directory.resolve(name);
    if (ForeignFunctions.missing().isPresent()) {
      return ChannelFile.open(path, method, create);
    }
    PosixFile file =
        new PosixFile(
            path.toString(),
            method == FileMethod.MAPPED ? FileMethod.FDATASYNC : method,
            create ? FileCalls.O_CREAT | FileCalls.O_EXCL : 0);
    return method == FileMethod.MAPPED ? MappedLogFile.over(file, path.toString()) : file;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.delete(directory.resolve(name));
  }

  @Override
  public void sync() throws IOException {
    directorySync.of(directory);
  }

  private static void syncDirectory(Path directory) throws IOException {
    if (ForeignFunctions.missing().isPresent()) {
      ChannelFile.syncDirectory(directory);
      return;
    }
    String path = directory.toString();
    int fd = FileCalls.open(path, FileCalls.O_RDONLY);
    try {
      FileCalls.fsync(fd, path);
    } finally {
      FileCalls.close(fd, path);
    }
  }

  /**
   * {@inheritDoc} Without Linux's system calls the lock ends early if this process opens and closes
   * the lock file by other means, as a copy of the directory does.
   */
  @Override
  public Closeable lock() throws IOException {
    return DirectoryLock.tryLock(lockFile(), false).orElseThrow(this::inUse);
  }

  @Override
  public Closeable lockShared() throws IOException {
    return DirectoryLock.tryLockShared(lockFile()).orElseThrow(this::inUse);
  }

  private Path lockFile() throws IOException {
    Path real = directory.toRealPath();
    syncNameOfNew(real);
    return real.resolve(LOCK_NAME);
  }

  @Override
  public Optional<Path> path() {
    return Optional.of(directory);
  }

  // Another program may have created the directory without syncing its name. Then a power loss
  // removes it together with the log. A user who may not read the parent can't sync it, and did
  // not create the directory.
  private void syncNameOfNew(Path real) throws IOException {
    Path parent = real.getParent();
    if (!Files.exists(real.resolve(LOCK_NAME)) && parent != null && Files.isReadable(parent)) {
      directorySync.of(parent);
    }
  }

  private LogLockedException inUse() {
    return new LogLockedException(
        "directory="
            + directory
            + " is in use by another log or process, which has locked the file named LOCK");
  }

  /**
   * {@inheritDoc} The kernel reports the block size only for files, so an empty directory gets the
   * usual size; a log's directory holds at least the lock file. Smaller blocks are not used,
   * because most devices only emulate them.
   */
  @Override
  public int blockBytes() {
    if (ForeignFunctions.missing().isPresent()) {
      return USUAL_BLOCK_BYTES;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .findFirst()
          .map(file -> FileCalls.directAlignmentBytes(file.toString()).orElse(USUAL_BLOCK_BYTES))
          .map(bytes -> Math.max(bytes, USUAL_BLOCK_BYTES))
          .orElse(USUAL_BLOCK_BYTES);
    } catch (IOException | UncheckedIOException e) {
      return USUAL_BLOCK_BYTES; // opening a file here reports the reason
    }
  }

  /** {@inheritDoc} Derived from the type of the file system. */
  @Override
  public boolean copiesOnWrite() {
    try {
      return copiesOnWrite(Files.getFileStore(directory).type());
    } catch (IOException e) {
      return false; // unknown: files are then filled with zeros, which is always safe
    }
  }

  /** Whether file systems of this type, such as {@code btrfs}, write each block to a new place. */
  public static boolean copiesOnWrite(String fileSystemType) {
    return COPYING_ON_WRITE.contains(fileSystemType);
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
