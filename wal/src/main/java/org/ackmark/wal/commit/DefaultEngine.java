package org.ackmark.wal.commit;

import java.io.Closeable;
import java.io.IOException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalEngine;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.UnfinishedCopy;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ForwardingDisk;

/** Implements {@link Wal#open} for the built-in log variants. Stateless. */
public final class DefaultEngine implements WalEngine {
  /** Called by {@link java.util.ServiceLoader}. */
  public DefaultEngine() {}

  @Override
  public Wal openInMemory(WalOptions options) {
    return new MemoryLog(options);
  }

  @Override
  public Wal open(Disk disk, WalOptions options) throws IOException {
    Examined examined = new Examined(disk);
    Wal log = SegmentedLog.open(examined, options);
    return examined.readOnly ? new ReadOnlyLog(log, disk) : log;
  }

  /** Examines a directory once it is locked, when no replica, backup or restore can change it. */
  private static final class Examined extends ForwardingDisk {
    private boolean readOnly;

    Examined(Disk disk) {
      super(disk);
    }

    @Override
    public Closeable lock() throws IOException {
      Closeable lock = super.lock();
      try {
        UnfinishedCopy.refuse(this, list());
        readOnly = ReplicaDirectory.isReadOnly(this);
        return lock;
      } catch (IOException | RuntimeException | Error e) {
        try (lock) {
          throw e;
        }
      }
    }
  }
}
