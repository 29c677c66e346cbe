package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.run.PlainFileProvider;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/** A negative control: a log that acknowledges records that are still queued in its process. */
public final class HastyProvider implements LogProvider {
  static final String NAME = "hasty";
  private static final long WRITE_NS = 300_000;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.PROCESS_CRASH;
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return new Hasty(new PlainFileProvider().open(directory));
  }

  private record Hasty(ForeignLog slow, ExecutorService queue, AtomicLong tokens)
      implements ForeignLog {
    Hasty(ForeignLog slow) {
      this(
          slow,
          Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory()),
          new AtomicLong());
    }

    @Override
    public long append(ByteBuffer record) {
      queue.execute(() -> write(record));
      return tokens.incrementAndGet();
    }

    private void write(ByteBuffer record) {
      LockSupport.parkNanos(WRITE_NS);
      try {
        slow.append(record);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void await(long token) {} // the premature acknowledgement

    @Override
    public void replay(RecordVisitor visitor) throws IOException {
      slow.replay(visitor);
    }

    @Override
    public void close() throws IOException {
      queue.close();
      slow.close();
    }
  }
}
