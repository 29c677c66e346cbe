package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps other Ackmark processes out of a directory until it is closed. The kernel releases the lock
 * when its process ends, so a killed run holds none. Thread-safe.
 */
public final class DirectoryLock implements AutoCloseable {
  public static final String FILE = ".ackmark-lock";

  /** The locks of this process. Opening and closing such a file again would release its lock. */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;

  private DirectoryLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Locks an existing directory without waiting; returns empty if it is locked already. */
  public static Optional<DirectoryLock> take(Path directory) throws IOException {
    Path file = directory.toRealPath().resolve(FILE);
    if (!HELD.add(file)) {
      return Optional.empty();
    }
    FileChannel channel = null;
    boolean locked = false;
    try {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      locked = channel.tryLock() != null;
      return locked ? Optional.of(new DirectoryLock(file, channel)) : Optional.empty();
    } finally {
      if (!locked) {
        release(file, channel);
      }
    }
  }

  /**
   * Deletes the lock's file. That is safe only if the directory will never be locked again, because
   * two processes could otherwise lock different files of one name.
   */
  public void deleteFile() throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void close() throws IOException {
    release(file, channel);
  }

  private static void release(Path file, FileChannel channel) throws IOException {
    try (channel) {
      // the channel must be closed before another thread may open the file
    } finally {
      HELD.remove(file);
    }
  }
}
