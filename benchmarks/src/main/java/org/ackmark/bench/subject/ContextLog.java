package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.CountingLog;
import org.ackmark.wal.spi.ForeignLog;

/**
 * An open log of a {@link ContextProvider}. Appending and waiting are measured, so they allocate
 * nothing. As thread-safe as the log.
 */
sealed class ContextLog implements ForeignLog {
  /** The JDK's own threads, such as those of asynchronous channels, refuse a context loader. */
  private static final String REFUSING_THREAD = "jdk.internal.misc.InnocuousThread";

  private final ForeignLog log;
  private final ClassLoader loader;

  private ContextLog(ForeignLog log, ClassLoader loader) {
    this.log = Objects.requireNonNull(log, "open() returned null");
    this.loader = loader;
  }

  static ForeignLog of(ForeignLog log, ClassLoader loader) {
    return log instanceof CountingLog counting
        ? new Counting(counting, loader)
        : new ContextLog(log, loader);
  }

  /** Sets the context class loader of this thread, and returns the former one. */
  @SuppressWarnings("ReferenceEquality") // loaders have no other equality
  static ClassLoader enter(ClassLoader loader) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    if (before != loader && !thread.getClass().getName().equals(REFUSING_THREAD)) {
      thread.setContextClassLoader(loader);
    }
    return before;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    ClassLoader before = enter(loader);
    try {
      return log.append(record);
    } finally {
      enter(before);
    }
  }

  @Override
  public void await(long token) throws IOException, InterruptedException {
    ClassLoader before = enter(loader);
    try {
      log.await(token);
    } finally {
      enter(before);
    }
  }

  @Override
  public boolean await(long token, AckListener listener) {
    ClassLoader before = enter(loader);
    try {
      return log.await(token, listener);
    } finally {
      enter(before);
    }
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    ClassLoader before = enter(loader);
    try {
      log.replay(visitor);
    } finally {
      enter(before);
    }
  }

  @Override
  public void removeBefore(long token) throws IOException {
    ClassLoader before = enter(loader);
    try {
      log.removeBefore(token);
    } finally {
      enter(before);
    }
  }

  @Override
  public long syncs() {
    return ContextProvider.with(loader, log::syncs);
  }

  @Override
  public void close() throws IOException {
    ClassLoader before = enter(loader);
    try {
      log.close();
    } finally {
      enter(before);
    }
  }

  private static final class Counting extends ContextLog implements CountingLog {
    private final CountingLog counting;

    Counting(CountingLog counting, ClassLoader loader) {
      super(counting, loader);
      this.counting = counting;
    }

    @Override
    public long appendedToken() {
      return counting.appendedToken();
    }

    @Override
    public long acknowledgedToken() {
      return counting.acknowledgedToken();
    }
  }
}
