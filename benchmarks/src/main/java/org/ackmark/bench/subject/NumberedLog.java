package org.ackmark.bench.subject;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.PosixDisk;

/**
 * Gives a new third-party log the consecutive LSNs that Ackmark's store needs. It takes no lock,
 * which would slow the log, so appends that overlap may be stored in another order: the store can
 * be measured, but not reopened. Thread-safe.
 */
final class NumberedLog extends ForwardingWal {
  /** Far more than are in flight, or than are appended during a snapshot. */
  private static final int REMEMBERED = 1 << 20;

  private final Path directory;
  private final boolean grows;
  private final AtomicLong lastLsn = new AtomicLong();

  // Rings by LSN. Other threads learn an LSN only through the store, after its writer has set
  // these.
  private final long[] tokens = new long[REMEMBERED];
  private final boolean[] awaited = new boolean[REMEMBERED];

  /** Opens the log in an empty directory. */
  NumberedLog(LogSpec log, Path directory) throws IOException {
    super(log.open(directory, PosixDisk::new));
    this.directory = directory;
    this.grows = log.grows();
  }

  private static int slot(long lsn) {
    return Math.floorMod(lsn, REMEMBERED);
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token = super.append(record);
    long lsn = lastLsn.incrementAndGet();
    tokens[slot(lsn)] = token;
    awaited[slot(lsn)] = false;
    return lsn;
  }

  /**
   * A store waits again for an acknowledged record when it wants a sync. An adapter may have
   * forgotten it by then.
   */
  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    if (level != level()) {
      sync(directory.toFile());
    } else if (!awaited[slot(lsn)]) {
      awaited[slot(lsn)] = true;
      super.await(tokens[slot(lsn)], level);
    }
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    awaited[slot(lsn)] = true;
    super.await(tokens[slot(lsn)], level, (_, failure) -> listener.completed(lsn, failure));
  }

  /** An adapter has no call for a sync, but its row must pay for its write-back like any other. */
  private static void sync(File file) throws IOException {
    for (File each : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
      sync(each);
    }
    if (file.isFile()) {
      try (FileChannel channel = FileChannel.open(file.toPath())) {
        channel.force(false);
      } catch (NoSuchFileException _) {
        // the log has removed it
      }
    }
  }

  @Override
  public long appendedLsn() {
    return lastLsn.get();
  }

  @Override
  public void truncateBefore(long lsn) throws IOException {
    long token = tokens[slot(lsn - 1)];
    if (!grows && lsn > 1 && lastLsn.get() - lsn < REMEMBERED - 1) {
      super.truncateBefore(token);
    }
  }
}
