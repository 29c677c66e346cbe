package org.ackmark.bench.crash.mutant;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/** The methods that mutated code calls if a bug needs more than an omission. Stateless. */
public final class Sabotage {
  private static final long LONG_ENOUGH_NS = 300_000;

  private Sabotage() {}

  /** Pauses, so that callers who were notified too early have time to act on it. */
  public static void dawdle() {
    LockSupport.parkNanos(LONG_ENOUGH_NS);
  }

  /** Retries a failed sync, and trusts its success. */
  public static void syncAgain(LogFile file) throws IOException {
    try {
      file.sync();
    } catch (IOException e) {
      file.sync();
    }
  }

  /** Ignores the errors of the device. */
  public static void syncPerhaps(LogFile file) {
    try {
      file.sync();
    } catch (IOException e) {
      // that is the bug
    }
  }

  /** Ignores the errors of the device. */
  public static void writePerhaps(
      LogFile file, MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset) {
    try {
      file.write(source, sourceOffset, lengthBytes, fileOffset);
    } catch (IOException e) {
      // that is the bug
    }
  }

  /** Returns a disk that never syncs its directory. */
  public static Disk namesUnsynced(Disk disk) {
    return new ForwardingDisk(disk) {
      @Override
      public void sync() {
        // that is the bug
      }
    };
  }

  /** Returns a disk that never syncs a file. */
  public static Disk filesUnsynced(Disk disk) {
    return syncing(disk, file -> {});
  }

  /** Returns a disk that ignores a failed sync of a file. */
  public static Disk filesSyncedPerhaps(Disk disk) {
    return syncing(disk, Sabotage::syncPerhaps);
  }

  private static Disk syncing(Disk disk, Consumer<LogFile> sync) {
    return new ForwardingDisk(disk) {
      @Override
      protected LogFile wrap(LogFile file, String name, FileMethod method) {
        return new ForwardingFile(file) {
          @Override
          public void sync() {
            sync.accept(file);
          }
        };
      }
    };
  }

  /** Cleans a log too early. */
  public static void cleanUpTo(long lsn, Wal log) throws IOException {
    log.truncateBefore(lsn + 1);
  }

  /** Returns a batch without its last change, if it has several. */
  public static byte[][] half(byte[][] batch) {
    return Arrays.copyOf(batch, Math.max(1, batch.length - 1));
  }
}
