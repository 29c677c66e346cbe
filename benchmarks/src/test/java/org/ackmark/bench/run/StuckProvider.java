package org.ackmark.bench.run;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/** Provides logs that block for ever in one step, and ignore interrupts. */
public final class StuckProvider implements LogProvider {
  private final String step;

  public StuckProvider() {
    this("commit");
  }

  private StuckProvider(String step) {
    this.step = step;
  }

  @Override
  public String name() {
    return "stuck-in-" + step;
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.NOTHING;
  }

  @Override
  public List<LogProvider> otherSettings() {
    return List.of(new StuckProvider("open"), new StuckProvider("close"));
  }

  @Override
  public ForeignLog open(Path directory) {
    blockIn("open");
    return new ForeignLog() {
      private final AtomicLong appended = new AtomicLong();

      @Override
      public long append(ByteBuffer record) {
        return appended.incrementAndGet();
      }

      @Override
      public void await(long token) {
        if (token > 20) {
          blockIn("commit");
        }
      }

      @Override
      public void replay(RecordVisitor visitor) {}

      @Override
      public void close() {
        blockIn("close");
      }
    };
  }

  private void blockIn(String reached) {
    if (step.equals(reached)) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
