package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Locks a log directory exclusively by means of a lock file. Thread-safe.
 *
 * <p>The JDK's file locks are POSIX record locks. A process loses such a lock as soon as it closes
 * any descriptor of the file, for example after copying the file (see fcntl(2)). On Linux, this
 * class therefore uses an <em>open file description lock</em>, which is not affected when other
 * descriptors are closed. On other systems it uses a record lock, as earlier versions of this
 * library did. A lock of either kind prevents another process from taking a lock of the other kind.
 */
final class DirectoryLock {
  /**
   * Open lock files on which this process holds a record lock, perhaps in another class loader.
   * Closing one would end that lock, so it is kept for the next attempt. Guarded by the class.
   */
  private static final Map<Object, LockFile> KEPT_OPEN = new HashMap<>();

  private DirectoryLock() {}

  private enum Attempt {
    LOCKED,
    HELD_ELSEWHERE,
    RECORD_LOCKED_HERE
  }

  /** An open lock file. Closing it releases its lock; a second call does nothing. */
  private interface LockFile extends Closeable {
    Attempt tryLock() throws IOException;
  }

  /**
   * Creates the file if it is missing. Returns a handle that releases the lock; empty if the lock
   * is already held.
   */
  static synchronized Optional<Closeable> tryLock(Path path) throws IOException {
    LockFile kept = KEPT_OPEN.isEmpty() ? null : KEPT_OPEN.remove(identity(path));
    if (kept != null) {
      return attempt(kept, path);
    }
    if (ForeignFunctions.missing().isEmpty()) {
      try {
        return attempt(new Descriptor(path.toString()), path);
      } catch (InvalidArgumentException e) {
        // before Linux 3.15, and in some sandboxes, there are only record locks
      }
    }
    return attempt(new Channel(path), path);
  }

  private static Optional<Closeable> attempt(LockFile file, Path path) throws IOException {
    try {
      Attempt attempt = file.tryLock();
      if (attempt == Attempt.LOCKED) {
        return Optional.of(file);
      } else if (attempt == Attempt.RECORD_LOCKED_HERE) {
        KEPT_OPEN.put(identity(path), file);
      } else {
        file.close();
      }
      return Optional.empty();
    } catch (Throwable e) {
      try (file) {
        throw e;
      }
    }
  }

  private static Object identity(Path path) throws IOException {
    try {
      Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      return key == null ? path.toRealPath() : key;
    } catch (NoSuchFileException e) {
      return path;
    }
  }

  private static final class Descriptor implements LockFile {
    private final String path;
    private final int fd;
    private boolean closed; // guarded by this

    Descriptor(String path) throws IOException {
      this.path = path;
      this.fd = FileCalls.open(path, FileCalls.O_RDWR | FileCalls.O_CREAT);
    }

    @Override
    public Attempt tryLock() throws IOException {
      if (LockCalls.tryLock(fd, path)) {
        return Attempt.LOCKED;
      }
      boolean here = LockCalls.lockHolder(fd, path) == ProcessHandle.current().pid();
      return here ? Attempt.RECORD_LOCKED_HERE : Attempt.HELD_ELSEWHERE;
    }

    @Override
    public synchronized void close() throws IOException {
      if (!closed) {
        try {
          LockCalls.unlock(fd, path); // a child process shares the descriptor until it has started
        } catch (IOException e) {
          // closing releases it too
        } finally {
          closed = true;
          FileCalls.close(fd, path);
        }
      }
    }
  }

  private record Channel(FileChannel channel) implements LockFile {
    Channel(Path path) throws IOException {
      this(FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    @Override
    public Attempt tryLock() throws IOException {
      try {
        return channel.tryLock() == null ? Attempt.HELD_ELSEWHERE : Attempt.LOCKED;
      } catch (OverlappingFileLockException e) {
        return Attempt.RECORD_LOCKED_HERE;
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
