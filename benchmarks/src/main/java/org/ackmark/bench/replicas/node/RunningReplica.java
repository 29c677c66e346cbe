package org.ackmark.bench.replicas.node;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.ackmark.bench.process.Closing;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;

/**
 * An open replica with its request handler, counters and resources. Only the request handler
 * ({@code service}) is thread-safe.
 */
public record RunningReplica(
    Service service, Supplier<WalCounters> counting, List<Wal> logs, List<AutoCloseable> opened)
    implements Closeable {

  public WalCounters counters() {
    return counting.get();
  }

  /** Returns at once if the replica works. Throws the reason if its log has failed. */
  void requireWorking() throws IOException {
    for (Wal log : logs) {
      if (log.appendedLsn() > 0) {
        log.await(log.appendedLsn(), Level.RECEIVED, (_, _) -> {}); // throws if the log has failed
      }
    }
  }

  @Override
  public void close() throws IOException {
    Closing.all("a replica", opened);
  }
}
