package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.results.model.Latency;

/**
 * Makes small bursts in shared memory, so that the JIT compiler has translated their code before a
 * measured window. Thread-safe.
 */
final class BackgroundRehearsal {
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");
  private static final long TIME_NS = 700_000_000;
  private static final long PERIOD_NS = 5_000_000;
  private static final long BYTES = 256 << 10;
  private static final long WRITE_BYTES = 512;

  /** Bursts of fewer writes never get hot. */
  private static final int MIN_WRITES = 500;

  private static final Set<BackgroundIo> REHEARSED = ConcurrentHashMap.newKeySet();

  private BackgroundRehearsal() {}

  /** Blocks for a moment at the first call for this I/O. */
  static void once(BackgroundIo io) {
    if (io.bytes() / io.writeBytes() < MIN_WRITES
        || !REHEARSED.add(io)
        || !Files.isWritable(SHARED_MEMORY)) {
      return;
    }
    BackgroundIo small =
        new BackgroundIo(
            BYTES,
            PERIOD_NS,
            Math.min(io.withinNs(), PERIOD_NS / 2),
            WRITE_BYTES,
            Math.min(io.syncBytes(), 16 * WRITE_BYTES),
            Math.min(io.writeBackBytes(), 4 * WRITE_BYTES),
            io.newFile(),
            io.reads());
    try {
      Path folder = ScratchLog.newDirectory();
      try (BackgroundWriter writer = BackgroundWriter.prepared(small, folder, folder)) {
        writer.start(TIME_NS, new BurstClock(), _ -> {});
        LockSupport.parkNanos(TIME_NS);
        var _ = writer.finish(Latency.none());
      } finally {
        DirectoryTrees.delete(folder);
      }
    } catch (IOException e) {
      // The window then shows the compiler's work, and a real fault shows again in it.
      System.err.println("the background I/O was not warmed up: " + e.getMessage());
    }
  }
}
