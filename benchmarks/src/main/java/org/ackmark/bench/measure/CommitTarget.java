package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.AckListener;

/**
 * What a closed loop needs of a log, so that benchmarks and crash tests drive it with the same
 * code. Thread-safe.
 */
public interface CommitTarget {
  /**
   * Appends a record, and returns the number by which to commit it. Blocks while the log has no
   * room.
   */
  long append(ByteBuffer record) throws IOException;

  /** Blocks until the record is acknowledged. */
  void commit(long number) throws IOException, InterruptedException;

  /** Calls the listener once the record is acknowledged. Does not block. */
  void commit(long number, AckListener listener) throws IOException;

  /** Returns whether several threads may report acknowledgements at the same time. */
  boolean acknowledgesConcurrently();

  default Shard shard() {
    return Shard.ONLY;
  }
}
