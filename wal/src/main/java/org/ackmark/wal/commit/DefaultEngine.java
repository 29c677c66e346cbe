package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalEngine;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;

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
    return SegmentedLog.open(disk, options);
  }
}
