package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.ackmark.wal.io.LibC.CALL_STATE;
import static org.ackmark.wal.io.LibC.EACCES;
import static org.ackmark.wal.io.LibC.EAGAIN;
import static org.ackmark.wal.io.LibC.check;
import static org.ackmark.wal.io.LibC.errno;
import static org.ackmark.wal.io.LibC.link;
import static org.ackmark.wal.io.LibC.rethrown;
import static org.ackmark.wal.io.LibC.returningInt;
import static org.ackmark.wal.io.LibC.wasInterrupted;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;

/** Locks on a whole file, through the open file description locks of fcntl(2). */
final class LockCalls {

  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final short F_RDLCK = 0;
  private static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;

  /** Size of {@code struct flock}. Its type comes first; zeros in the rest mean the whole file. */
  private static final int FLOCK_BYTES = 32;

  private static final int FLOCK_PID_AT = 24;
  private static final MethodHandle FCNTL =
      link("fcntl64", returningInt(JAVA_INT, JAVA_INT, ADDRESS), 2);

  private LockCalls() {}

  /** Takes an open file description lock on the whole file; returns false if it is held. */
  static boolean tryLock(int fd, boolean shared, String path) throws IOException {
    return fcntl(fd, F_OFD_SETLK, shared ? F_RDLCK : F_WRLCK, path).isPresent();
  }

  static void unlock(int fd, String path) throws IOException {
    var _ = fcntl(fd, F_OFD_SETLK, F_UNLCK, path);
  }

  /** The process that holds a record lock on the file; not above 0 if none does. */
  static int lockHolder(int fd, String path) throws IOException {
    return fcntl(fd, F_OFD_GETLK, F_WRLCK, path).orElse(0);
  }

  /** Returns the process that the kernel put into the request; empty if another holds the lock. */
  private static OptionalInt fcntl(int fd, int command, short type, String path)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment flock = arena.allocate(FLOCK_BYTES, Long.BYTES);
      flock.set(ValueLayout.JAVA_SHORT, 0, type);
      int result;
      do {
        result = (int) FCNTL.invokeExact(CALL_STATE.get(), fd, command, flock);
      } while (wasInterrupted(result));
      int errno = errno(CALL_STATE.get());
      if (result != 0 && (errno == EAGAIN || errno == EACCES)) {
        return OptionalInt.empty();
      }
      check(result, "fcntl", path);
      return OptionalInt.of(flock.get(JAVA_INT, FLOCK_PID_AT));
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }
}
