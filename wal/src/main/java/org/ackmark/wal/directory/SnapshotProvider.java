package org.ackmark.wal.directory;

import org.ackmark.wal.Wal;
import org.ackmark.wal.service.Services;

/**
 * Finds the provider of {@link SnapshotCopies} once, because that searches the class path.
 * Thread-safe.
 */
final class SnapshotProvider {
  // Not set by a class initializer: after one error, such as a full stack, no replica could be
  // opened.
  private static volatile SnapshotCopies.Provider provider;

  private SnapshotProvider() {}

  /** Returns the provider. Threads that race may each make one, which is harmless. */
  static SnapshotCopies.Provider get() {
    SnapshotCopies.Provider found = provider;
    if (found == null) {
      String name = Wal.class.getPackageName() + ".store.SnapshotCopier$Service";
      found = Services.load(SnapshotCopies.Provider.class, name);
      provider = found;
    }
    return found;
  }
}
