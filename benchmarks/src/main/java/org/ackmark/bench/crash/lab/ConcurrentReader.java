package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A concurrent reader for crash tests. Repeatedly reads a log from the start while other threads
 * write and truncate it, and sometimes pauses like a slow replication client. Not thread-safe.
 */
final class ConcurrentReader {
  private static final int MAX_READ_BEFORE_A_PAUSE = 64; // records; some segments
  private static final long PAUSE_NS = 3_000_000; // longer than it takes to clean a log
  private static final int IDLE_TIMES = 4; // it idles this many times as long as it reads

  private final ScriptedLog log;
  private final CrashWorkload.Ledger ledger;
  private final SplittableRandom random;
  private long leftToPause;

  ConcurrentReader(ScriptedLog log, CrashWorkload.Ledger ledger, SplittableRandom random) {
    this.log = log;
    this.ledger = ledger;
    this.random = random;
  }

  /** Reads the log until the writers have ended. Throws if it fails or returns wrong records. */
  void follow(BooleanSupplier goesOn) throws IOException {
    while (goesOn.getAsBoolean()) {
      long startNs = System.nanoTime();
      RecordScript script = ledger.script();
      leftToPause = random.nextInt(MAX_READ_BEFORE_A_PAUSE);
      try {
        log.read(script, this::pause);
      } catch (FaultException e) {
        if (ledger.script().equals(script)) {
          throw e;
        } // else the end was truncated before it was read, and replaced by other records
      }
      LockSupport.parkNanos(IDLE_TIMES * (System.nanoTime() - startNs));
    }
  }

  private void pause() {
    if (leftToPause-- == 0) {
      LockSupport.parkNanos(PAUSE_NS);
    }
  }
}
