package org.ackmark.wal;

import java.io.IOException;
import org.ackmark.wal.io.Disk;

/**
 * The service through which {@link Wal#open} reaches Ackmark's own logs, so that this package does
 * not depend on the packages that implement it. Thread-safe.
 *
 * <p>Applications neither call nor implement it. To have another log measured, implement {@link
 * org.ackmark.wal.spi.LogProvider}.
 */
public interface WalEngine {
  /** Returns a log of {@link Variant#MEMORY}. */
  Wal openInMemory(WalOptions options);

  /** Opens a log of any other variant, as {@link Wal#open(Disk, WalOptions)} describes. */
  Wal open(Disk disk, WalOptions options) throws IOException;
}
