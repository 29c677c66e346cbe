package org.ackmark.wal;

import java.io.IOException;
import org.ackmark.wal.io.Disk;

/**
 * The internal service that {@link Wal#open} uses to create the built-in logs. Keeps the API
 * package independent of the implementation packages. Thread-safe.
 *
 * <p>Applications neither call nor implement it. To benchmark a third-party log, implement {@link
 * org.ackmark.wal.spi.LogProvider}.
 */
public interface WalEngine {
  /** Returns a log of {@link Variant#MEMORY}. */
  Wal openInMemory(WalOptions options);

  /** Opens a log of any other variant, as {@link Wal#open(Disk, WalOptions)} describes. */
  Wal open(Disk disk, WalOptions options) throws IOException;
}
