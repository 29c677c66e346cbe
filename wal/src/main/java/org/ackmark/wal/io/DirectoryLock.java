package org.ackmark.wal.io;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Locks a log directory by means of a lock file. Thread-safe.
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

  /** The readers of this process share one lock, because the JDK refuses a second. Likewise. */
  private static final Map<Object, Readers> READERS = new HashMap<>();

  private record Readers(Closeable lock, Set<Object> holders) {}

  private DirectoryLock() {}

  private enum Attempt {
    LOCKED,
    HELD_ELSEWHERE,
    RECORD_LOCKED_HERE
  }

  /** An open lock file. Closing it releases its lock; a second call does nothing. */
  private interface LockFile extends Closeable {
    Attempt tryLock(boolean shared) throws IOException;
  }

  /**
   * Creates the file if it is missing. Returns a handle that releases the lock; empty if the lock
   * is already held.
   */
  static synchronized Optional<Closeable> tryLock(Path path, boolean shared) throws IOException {
    LockFile kept = KEPT_OPEN.isEmpty() ? null : KEPT_OPEN.remove(identity(path));
    if (kept != null) {
      return attempt(kept, path, shared);
    }
    boolean writes = !shared || Files.isWritable(path) || !Files.exists(path);
    if (ForeignFunctions.missing().isEmpty()) {
      try {
        return attempt(new Descriptor(path.toString(), writes), path, shared);
      } catch (InvalidArgumentException e) {
        // before Linux 3.15, and in some sandboxes, there are only record locks
      }
    }
    return attempt(new Channel(path, writes), path, shared);
  }

  /** Like {@link #tryLock}, but only an exclusive lock stands in the way. */
  static synchronized Optional<Closeable> tryLockShared(Path path) throws IOException {
    Readers present = READERS.get(identity(path));
    Optional<Closeable> lock = present == null ? tryLock(path, true) : Optional.of(present.lock);
    if (lock.isEmpty()) {
      return lock;
    }
    Object key = identity(path); // the file may be new
    Object holder = new Object();
    READERS.computeIfAbsent(key, _ -> new Readers(lock.get(), new HashSet<>())).holders.add(holder);
    return Optional.of(() -> leave(key, holder));
  }

  private static synchronized void leave(Object key, Object holder) throws IOException {
    Readers readers = READERS.get(key);
    if (readers != null && readers.holders.remove(holder) && readers.holders.isEmpty()) {
      READERS.remove(key).lock.close();
    }
  }

  private static Optional<Closeable> attempt(LockFile file, Path path, boolean shared)
      throws IOException {
    try {
      Attempt attempt = file.tryLock(shared);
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

    Descriptor(String path, boolean writes) throws IOException {
      this.path = path;
      this.fd =
          FileCalls.open(path, writes ? FileCalls.O_RDWR | FileCalls.O_CREAT : FileCalls.O_RDONLY);
    }

    @Override
    public Attempt tryLock(boolean shared) throws IOException {
      if (LockCalls.tryLock(fd, shared, path)) {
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
    Channel(Path path, boolean writes) throws IOException {
      this(FileChannel.open(path, writes ? Set.of(READ, WRITE, CREATE) : Set.of(READ)));
    }

    @Override
    public Attempt tryLock(boolean shared) throws IOException {
      try {
        return channel.tryLock(0, Long.MAX_VALUE, shared) == null
            ? Attempt.HELD_ELSEWHERE
            : Attempt.LOCKED;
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
