package org.ackmark.powerloss;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.SimDisk;

/**
 * An open file or directory on the simulated file system, like a POSIX open file description.
 * Remains valid after a rename or delete. Callers must hold the file system lock to read or modify
 * it.
 */
final class OpenFile {
  /** The disk numbers blocks of 4 KiB with an int. */
  private static final long MAX_BYTES = Integer.MAX_VALUE * 4096L;

  private final PowerLossFileSystem fileSystem;
  private final LogFile file;
  private final SimDisk.Entry entry;
  private final Set<OpenOption> options;

  private OpenFile(
      PowerLossFileSystem fileSystem, LogFile file, SimDisk.Entry entry, Set<OpenOption> options) {
    this.fileSystem = fileSystem;
    this.file = file;
    this.entry = entry;
    this.options = options;
  }

  /** Does what open(2) does; {@code permissions} are for a file that it creates. */
  static OpenFile open(
      DiskPath path, Set<? extends OpenOption> given, Set<PosixFilePermission> permissions)
      throws IOException {
    Set<OpenOption> options = checked(given);
    PowerLossFileSystem fileSystem = path.getFileSystem();
    return fileSystem.call(disk -> {
      Location at = locate(path, options);
      boolean creates =
          options.contains(WRITE)
              && (options.contains(CREATE_NEW) || (options.contains(CREATE) && !at.exists()));
      LogFile file =
          creates
              ? fileSystem.directories().createFile(at, Metadata.ofNew(permissions))
              : disk.open(checkedExisting(at, options).onDisk(), FileMethod.FSYNC);
      OpenFile opened = new OpenFile(fileSystem, file, disk.entry(at.onDisk()), options);
      try {
        if (!creates && options.contains(WRITE) && options.contains(TRUNCATE_EXISTING)) {
          opened.truncate(0);
          fileSystem.metadata().touch(opened.entry); // also if it was empty
        }
        if (options.contains(DELETE_ON_CLOSE)) {
          unlinkIfAllowed(path); // at once, as on Linux
        }
      } catch (IOException e) {
        file.close();
        throw e;
      }
      return opened;
    });
  }

  private static void unlinkIfAllowed(DiskPath path) throws IOException {
    Location at = PathLookup.locate(path, false);
    if (!at.isDirectory() && at.isInWritableDirectory()) {
      path.getFileSystem().directories().delete(path);
    }
  }

  private static Set<OpenOption> checked(Set<? extends OpenOption> given) {
    Set<OpenOption> options = new HashSet<>(List.copyOf(given));
    for (OpenOption option : options) {
      if (!(option instanceof StandardOpenOption) && option != LinkOption.NOFOLLOW_LINKS) {
        throw new UnsupportedOperationException(
            "option=" + option + " is not supported by PowerLossFileSystem");
      }
    }
    if (options.contains(APPEND)) {
      if (options.contains(READ) || options.contains(TRUNCATE_EXISTING)) {
        throw new IllegalArgumentException(
            "options=" + given + ": APPEND can't be combined with READ or TRUNCATE_EXISTING");
      }
      options.add(WRITE);
    } else if (!options.contains(WRITE)) {
      options.add(READ);
    }
    return options;
  }

  /** Follows a symbolic link, or refuses it, as the flags do that the JDK gives to open(2). */
  private static Location locate(DiskPath path, Set<OpenOption> options) throws IOException {
    if (options.contains(CREATE_NEW)) {
      if (options.contains(WRITE) && path.endsWith(".")) {
        throw Errno.EEXIST.at(path);
      }
      return PathLookup.locate(path, !options.contains(WRITE));
    }
    if (!options.contains(LinkOption.NOFOLLOW_LINKS) && !options.contains(DELETE_ON_CLOSE)) {
      return PathLookup.locate(path, true);
    }
    try {
      Location at = PathLookup.locate(path, false);
      if (at.isSymbolicLink()) {
        throw Errno.ELOOP.at(path);
      }
      return at;
    } catch (FileSystemException e) {
      throw Errno.ELOOP.isReasonOf(e)
          ? new IOException(e.getMessage() + " (NOFOLLOW_LINKS specified)", e)
          : e;
    }
  }

  private static Location checkedExisting(Location at, Set<OpenOption> options) throws IOException {
    at.existing();
    if (options.contains(WRITE)) {
      if (at.isDirectory()) {
        throw Errno.EISDIR.at(at.path());
      }
      at.require(PosixFilePermission.OWNER_WRITE);
    }
    if (options.contains(READ)) {
      at.require(PosixFilePermission.OWNER_READ);
    }
    return at;
  }

  PowerLossFileSystem fileSystem() {
    return fileSystem;
  }

  boolean appends() {
    return options.contains(APPEND);
  }

  void checkReadable() {
    if (!options.contains(READ)) {
      throw new NonReadableChannelException();
    }
  }

  void checkWritable() {
    if (!options.contains(WRITE)) {
      throw new NonWritableChannelException();
    }
  }

  static void checkNotNegative(String what, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(what + "=" + value + " is negative");
    }
  }

  static void checkNotReadOnly(ByteBuffer target) {
    if (target.isReadOnly()) {
      throw new IllegalArgumentException("the target buffer is read-only");
    }
  }

  long sizeBytes() throws IOException {
    return file.sizeBytes();
  }

  /** Returns the number of bytes that were read, or -1 at the end of the file. */
  int read(ByteBuffer target, long from) throws IOException {
    checkNotReadOnly(target);
    if (!target.hasRemaining()) {
      return 0;
    }
    try (Arena arena = Arena.ofConfined()) {
      long wanted = Math.clamp(file.sizeBytes() - from, 1, target.remaining());
      MemorySegment memory = arena.allocate(wanted);
      int n = (int) file.read(memory, 0, wanted, from);
      target.put(memory.asSlice(0, n).asByteBuffer());
      return n == 0 ? -1 : n;
    }
  }

  /** Writes all buffers in one operation, at the end of the file if it appends. */
  long write(List<ByteBuffer> sources, long position) throws IOException {
    long to = appends() ? file.sizeBytes() : position;
    long n = sources.stream().mapToLong(ByteBuffer::remaining).sum();
    if (n == 0) {
      return 0;
    }
    if (to > MAX_BYTES - n) {
      throw new IOException("File too large");
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment memory = arena.allocate(n);
      ByteBuffer all = memory.asByteBuffer();
      sources.forEach(source -> all.put(source.duplicate()));
      file.write(memory, 0, n, to);
    }
    fileSystem.metadata().touch(entry);
    if (options.contains(SYNC) || options.contains(DSYNC)) {
      // An operation of its own, so that the power can fail before it and tear the write.
      fileSystem.disk().sync(file, to, n);
    }
    sources.forEach(source -> source.position(source.limit()));
    return n;
  }

  /** Shrinks the file, if it is larger. */
  void truncate(long sizeBytes) throws IOException {
    if (sizeBytes < file.sizeBytes()) {
      file.resize(sizeBytes);
      fileSystem.metadata().touch(entry);
    }
  }

  void sync() throws IOException {
    file.sync();
  }

  void checkLockable(boolean shared) {
    if (shared) {
      checkReadable();
    } else {
      checkWritable();
    }
  }

  /** Locks a region until the lock is released or this is closed. */
  FileLock lock(Channel owner, long from, long size, boolean shared) {
    return fileSystem.locks().add(owner, entry.id(), from, size, shared);
  }

  /** Needs no lock, because an interrupt closes a channel from another thread. */
  void close(Channel owner) throws IOException {
    fileSystem.locks().releaseAll(owner);
    file.close();
  }
}
