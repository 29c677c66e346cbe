package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file operations on one log's directory, implemented by both the real and the simulated disk.
 * Names are plain file names. The creation, renaming or deletion of a file is durable only after
 * {@link #sync}.
 */
public interface Disk {

  /** Returns the names of the regular files, in no particular order. */
  List<String> list() throws IOException;

  /**
   * Creates a new, empty file. Its name is durable only after {@link #sync}.
   *
   * @throws java.nio.file.FileAlreadyExistsException when a file has this name already
   */
  LogFile create(String name, FileMethod method) throws IOException;

  /**
   * Opens an existing file for reading and writing.
   *
   * @throws java.nio.file.NoSuchFileException when no file has this name
   */
  LogFile open(String name, FileMethod method) throws IOException;

  /**
   * Renames a file atomically; replaces {@code to} if it exists. Durable only after {@link #sync}.
   */
  void rename(String from, String to) throws IOException;

  /** Deletes a file. Durable only after {@link #sync}. */
  void delete(String name) throws IOException;

  /** Makes all earlier creations, renames and deletions durable. Blocks on disk I/O. */
  void sync() throws IOException;

  /**
   * Locks the directory for the caller until the result is closed.
   *
   * @throws LogLockedException when another process, or another log in this one, holds the lock
   */
  Closeable lock() throws IOException;

  /**
   * Like {@link #lock}, for a caller that only reads: any number of them may hold the lock at once.
   * This default takes the exclusive lock.
   */
  default Closeable lockShared() throws IOException {
    return lock();
  }

  /** The directory on the real file system; empty if it is not there, or that is unknown. */
  default Optional<Path> path() {
    return Optional.empty();
  }

  /** The alignment in bytes that a {@link FileMethod#direct} file requires; a power of two. */
  int blockBytes();

  /**
   * Whether each write allocates new blocks, even over existing data. Then filling a file with
   * zeros makes later writes no faster and reserves no space.
   */
  default boolean copiesOnWrite() {
    return false;
  }

  /** The directory, for messages. */
  @Override
  String toString();
}
