package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/** A journal whose own thread takes batches from a queue, commits them and calls the listeners. */
final class QueueLog implements ForeignLog {
  private static final int SHORT_BATCH_RECORDS = 32;

  private record Waiter(long token, AckListener listener) {}

  private final PresizedSegments segments;
  private final Set<Flaw> flaws;
  private final Thread writer;
  private final List<ByteBuffer> queue = new ArrayList<>();
  private final PriorityQueue<Waiter> waiters =
      new PriorityQueue<>(Comparator.comparingLong(Waiter::token));
  private long appendedToken;
  private long durableToken;
  private boolean closing;
  private IOException ended; // why the writer has ended; null while it runs

  QueueLog(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.flaws = flaws;
    segments = new PresizedSegments(folder, flaws);
    appendedToken = SegmentFolder.token(segments.number(), 0);
    durableToken = appendedToken;
    writer = Thread.ofPlatform().daemon().name("journal").start(this::writeUntilClosed);
  }

  @Override
  public synchronized long append(ByteBuffer record) throws IOException {
    if (closing || ended != null) {
      throw new IOException("the log takes no more records", ended);
    }
    queue.add(Frames.of(record));
    LockSupport.unpark(writer);
    return ++appendedToken;
  }

  @Override
  public synchronized void await(long token) throws IOException, InterruptedException {
    while (durableToken < token) {
      if (ended != null) {
        throw new IOException("the log has failed: " + ended.getMessage(), ended);
      }
      wait();
    }
  }

  @Override
  public boolean await(long token, AckListener listener) {
    synchronized (this) {
      if (ended == null) {
        waiters.add(new Waiter(token, listener));
        LockSupport.unpark(writer);
        return true;
      }
    }
    listener.completed(token, failure(token));
    return true;
  }

  private void writeUntilClosed() {
    IOException why = new IOException("the writer has ended");
    try {
      while (!isDrained()) {
        if (isIdle()) {
          LockSupport.park();
        } else {
          commitBatch();
        }
      }
    } catch (IOException e) {
      why = e;
    } finally {
      synchronized (this) {
        ended = why;
        notifyAll();
      }
      callListeners(Long.MAX_VALUE);
    }
  }

  private synchronized boolean isDrained() {
    return closing && queue.isEmpty();
  }

  private synchronized boolean isIdle() {
    return !closing && queue.isEmpty() && waiters.isEmpty();
  }

  private void commitBatch() throws IOException {
    List<ByteBuffer> batch;
    long token;
    synchronized (this) {
      int count =
          flaws.contains(Flaw.SHORT_BATCH)
              ? Math.min(queue.size(), SHORT_BATCH_RECORDS)
              : queue.size();
      batch = List.copyOf(queue.subList(0, count));
      queue.subList(0, count).clear();
      token = appendedToken;
    }
    for (ByteBuffer frame : batch) {
      segments.write(frame);
    }
    if (flaws.contains(Flaw.EARLY_CALLBACK)) {
      callListeners(token);
    }
    if (!batch.isEmpty()) {
      segments.sync();
    }
    synchronized (this) {
      durableToken = token;
      notifyAll();
    }
    callListeners(token);
  }

  /** Holds no lock during a call, because a listener may append. */
  private void callListeners(long upToToken) {
    for (Waiter next = due(upToToken); next != null; next = due(upToToken)) {
      next.listener().completed(next.token(), failure(next.token()));
    }
  }

  private synchronized Waiter due(long upToToken) {
    return waiters.isEmpty() || waiters.peek().token() > upToToken ? null : waiters.poll();
  }

  private synchronized IOException failure(long token) {
    return token <= durableToken ? null : ended;
  }

  @Override
  public synchronized void replay(RecordVisitor visitor) throws IOException {
    try {
      await(appendedToken);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    segments.scan(Frames.numbered(visitor));
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closing = true;
    }
    LockSupport.unpark(writer);
    try (segments) {
      writer.join();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static IOException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IOException("interrupted while waiting for the writer", e);
  }
}
