/**
 * A write-ahead log, and a key-value store on top of it. Start with {@link org.ackmark.wal.Wal} or
 * {@link org.ackmark.wal.store.LogStore}.
 *
 * <p>The packages that are exported to all are the API. The others may change in any release.
 */
@SuppressWarnings({
  "module", // org.ackmark.quorum is compiled later
  "requires-automatic" // Chronicle's jars have no module descriptor
})
module org.ackmark.wal {
  // Only the mmap variants need these.
  requires static chronicle.bytes;
  requires static chronicle.core;

  exports org.ackmark.wal;
  exports org.ackmark.wal.io;
  exports org.ackmark.wal.sim;
  exports org.ackmark.wal.spi;
  exports org.ackmark.wal.store;

  // These are internal.
  exports org.ackmark.wal.commit to
      org.ackmark.quorum;
  exports org.ackmark.wal.directory to
      org.ackmark.quorum;
  exports org.ackmark.wal.format to
      org.ackmark.quorum;
  exports org.ackmark.wal.thread to
      org.ackmark.quorum;

  // META-INF/services repeats these for the class path.
  uses org.ackmark.wal.WalEngine;
  uses org.ackmark.wal.directory.SnapshotCopies.Provider;

  provides org.ackmark.wal.WalEngine with
      org.ackmark.wal.commit.DefaultEngine;
  provides org.ackmark.wal.directory.SnapshotCopies.Provider with
      org.ackmark.wal.store.SnapshotCopier.Service;
}
