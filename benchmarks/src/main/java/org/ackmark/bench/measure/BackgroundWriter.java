package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.process.HelperThread;

/**
 * Generates competing disk I/O during a benchmark: repeatedly overwrites its own file at a steady
 * rate, and syncs it once a second. Ignores errors, because this I/O is not being measured.
 */
final class BackgroundWriter implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;
  private static final long FILE_BYTES = 256L << 20;
  private static final long POLL_INTERVAL_NS = 2_000_000;
  private static final long SYNC_EVERY_NS = 1_000_000_000;

  private final Path file;
  private final long chunkNs;
  private final BooleanSupplier busy;
  private final HelperThread thread;

  /** Starts writing. Pauses while the log is not {@code busy}. */
  BackgroundWriter(Path file, long bytesPerSecond, BooleanSupplier busy) {
    this.file = file;
    this.busy = busy;
    this.chunkNs = Math.max(1, CHUNK_BYTES * 1_000_000_000L / bytesPerSecond);
    this.thread = new HelperThread("ackmark-background", this::work).start();
  }

  private void work(HelperThread self) {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      write(self, channel);
    } catch (IOException e) {
      return; // ignored, see above
    }
  }

  private void write(HelperThread self, FileChannel channel) throws IOException {
    RandomBytes chunks = new RandomBytes(CHUNK_BYTES);
    long syncedNs = System.nanoTime();
    long dueNs = syncedNs;
    for (long at = 0; !self.stopped(); at = (at + CHUNK_BYTES) % FILE_BYTES) {
      while (!busy.getAsBoolean() && !self.stopped()) {
        LockSupport.parkNanos(POLL_INTERVAL_NS);
        dueNs = System.nanoTime();
      }
      channel.write(chunks.next(), at);
      dueNs += chunkNs;
      if (System.nanoTime() - syncedNs >= SYNC_EVERY_NS) {
        channel.force(false);
        syncedNs = System.nanoTime();
      }
      LockSupport.parkNanos(dueNs - System.nanoTime());
    }
  }

  @Override
  public void close() {
    thread.stop();
  }
}
