package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks byte-range file locks on the simulated file system. All lock holders are in one process,
 * so an overlapping request throws an exception instead of blocking.
 */
final class DiskLocks {
  private final Map<Lock, Long> held = new HashMap<>(); // to the file's id; guarded by this

  private final class Lock extends FileLock {
    Lock(FileChannel channel, long position, long size, boolean shared) {
      super(channel, position, size, shared);
    }

    Lock(AsynchronousFileChannel channel, long position, long size, boolean shared) {
      super(channel, position, size, shared);
    }

    @Override
    public boolean isValid() {
      synchronized (DiskLocks.this) {
        return held.containsKey(this);
      }
    }

    @Override
    public void release() throws IOException {
      if (!acquiredBy().isOpen()) {
        throw new ClosedChannelException();
      }
      synchronized (DiskLocks.this) {
        held.remove(this);
      }
    }
  }

  synchronized FileLock add(Channel channel, long id, long from, long size, boolean shared) {
    long length = size == 0 ? Long.MAX_VALUE - Math.max(0, from) : size;
    Lock lock =
        channel instanceof FileChannel blocking
            ? new Lock(blocking, from, length, shared)
            : new Lock((AsynchronousFileChannel) channel, from, length, shared);
    if (held.entrySet().stream()
        .anyMatch(e -> e.getValue() == id && e.getKey().overlaps(from, lock.size()))) {
      throw new OverlappingFileLockException();
    }
    held.put(lock, id);
    return lock;
  }

  synchronized void releaseAll(Channel channel) {
    held.keySet().removeIf(lock -> lock.acquiredBy().equals(channel));
  }
}
