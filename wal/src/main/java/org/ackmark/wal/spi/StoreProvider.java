package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Opens the ordered key-value store of a third-party project, which the store benchmarks then
 * measure beside Ackmark's. See {@link LogProvider#store}.
 */
public interface StoreProvider {
  /** Opens the store in a directory that is empty or was used by this store before. */
  ForeignStore open(Path directory) throws IOException;

  /** The settings that differ from the store's defaults, named as in its manual. */
  String settings();

  /** What the store does that Ackmark's does not, and the reverse, in whole sentences. */
  String differences();
}
