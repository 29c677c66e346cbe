package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.Level;
import org.ackmark.wal.spi.ForeignLog;

/**
 * Adapts a third-party log for crash tests. The test's records are appended directly to the log and
 * numbered from 1. There is no key-value store on top of the log, and no snapshots are taken.
 * Third-party logs only offer blocking calls, so one background thread waits for commits and runs
 * the callbacks.
 */
final class ScriptedForeignLog implements ScriptedLog {
  private final ForeignLog log;
  private final ExecutorService waiter =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("waiter").factory());
  private final Map<Long, Long> tokens = new ConcurrentHashMap<>(); // by LSN
  private long lastLsn;

  ScriptedForeignLog(ForeignLog log) throws IOException {
    this.log = log;
    log.replay((lsn, record) -> lastLsn = lsn);
  }

  @Override
  public long lastLsn() {
    return lastLsn;
  }

  @Override
  public void write(RecordScript script, LongConsumer acknowledged) throws IOException {
    long token = log.append(script.record(lastLsn + 1));
    long lsn = ++lastLsn;
    tokens.put(lsn, token);
    if (acknowledged != null) {
      waiter.execute(() -> {
        if (isSafe(token)) {
          acknowledged.accept(lsn);
        }
      });
    }
  }

  /** Ignores the level, because third-party logs have only one. */
  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    log.await(tokens.remove(lsn));
  }

  private boolean isSafe(long token) {
    try {
      log.await(token);
      return true;
    } catch (IOException e) {
      return false; // not acknowledged; the writer reports the failure
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public long durableLsn() {
    return 0;
  }

  @Override
  public void snapshot() {
    // third-party logs have no snapshots
  }

  @Override
  public void compare(RecordScript script) throws IOException {
    RecordCheck check = new RecordCheck(script, 1);
    log.replay(check);
    if (check.lastLsn() != lastLsn) {
      throw new FaultException(
          ContentFault.HOLE,
          "the log had reached lsn=%s, but replay now ends at lsn=%s"
              .formatted(lastLsn, check.lastLsn()));
    }
  }

  @Override
  public void close() throws IOException {
    waiter.shutdownNow();
    log.close();
  }
}
