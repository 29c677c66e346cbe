package org.ackmark.wal.spi;

import java.io.IOException;
import org.ackmark.wal.store.KeyValue;

/**
 * A third-party key-value store. It must support gets, scans, and single puts without a version. An
 * acknowledged put has the durability stated by {@link LogProvider#guarantee}. Thread-safe.
 */
public interface ForeignStore extends KeyValue {
  /** The number of puts since the store was opened. Does not block. */
  long puts();

  /**
   * The bytes that the store holds outside the heap and direct buffers, including mapped files that
   * are in memory.
   */
  long nativeBytes() throws IOException;
}
