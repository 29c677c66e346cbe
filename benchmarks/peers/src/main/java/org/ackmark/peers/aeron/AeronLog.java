package org.ackmark.peers.aeron;

import io.aeron.Publication;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.AckTracker;
import org.ackmark.wal.spi.AckTrackingLog;
import org.ackmark.wal.spi.LibraryCall;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Log adapter that publishes records to an Aeron Archive. The archive's recorder thread
 * acknowledges records after each iteration of its work loop (duty cycle), so no extra thread has
 * to poll the recorded position.
 */
final class AeronLog implements AckTrackingLog {
  private final EmbeddedArchive archive;
  private final AckTracker receipts;
  private final long[] ends = new long[AckTracker.MAX_PENDING]; // positions in the recording
  private final UnsafeBuffer buffer = new UnsafeBuffer(); // these three guarded by this
  private final IdleStrategy backPressure = new BackoffIdleStrategy();
  private boolean closed;
  private volatile long publishedToken; // the last one in ends; 0 before the first append
  private long recordedToken; // used by the recorder once a record is published
  private volatile Thread recorder;

  /** Listeners that may append must not run on the recorder: back pressure would never end. */
  private final ExecutorService completions =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("completion").factory());

  AeronLog(File directory, IdleStrategy recorderIdle) throws IOException {
    archive = new EmbeddedArchive(directory, new Acknowledging(recorderIdle));
    archive.replay((number, _) -> recordedToken = number);
    receipts = new AckTracker(recordedToken);
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token;
    synchronized (this) {
      if (closed) {
        throw new IOException("the log is closed");
      }
      buffer.wrap(record, record.position(), record.remaining());
      token = receipts.next();
      ends[AckTracker.index(token)] = publish();
      publishedToken = token;
    }
    LockSupport.unpark(recorder);
    return token;
  }

  /** Blocks while the archive is too far behind. */
  private long publish() throws IOException {
    backPressure.reset();
    try {
      long end;
      while ((end = archive.publication().offer(buffer)) < 0) {
        if (end == Publication.CLOSED
            || end == Publication.MAX_POSITION_EXCEEDED
            || !archive.isRecording()) {
          throw new IOException("Aeron rejected the record: " + Publication.errorString(end));
        }
        backPressure.idle();
      }
      return end;
    } catch (IOException | RuntimeException e) {
      IOException failure = e instanceof IOException known ? known : new IOException(e);
      receipts.fail(failure); // the token has no record
      throw failure;
    }
  }

  @Override
  public boolean await(long token, AckListener listener) {
    if (listener instanceof AckListener.Brief || !receipts.isPending(token)) {
      receipts.await(token, listener);
    } else {
      receipts.await(
          token, (_, failure) -> completions.execute(() -> listener.completed(token, failure)));
    }
    return true;
  }

  /** Acknowledges recorded records between the recorder's duty cycles. */
  private final class Acknowledging implements IdleStrategy {
    private final IdleStrategy strategy;

    Acknowledging(IdleStrategy strategy) {
      this.strategy = strategy;
    }

    @Override
    public void idle(int workCount) {
      if (recorder == null) {
        recorder = Thread.currentThread();
      }
      long published = publishedToken;
      if (published > 0 && published > recordedToken) {
        acknowledge(published);
      }
      strategy.idle(workCount);
    }

    private void acknowledge(long published) {
      long position = archive.durablePosition();
      if (!archive.isRecording()) { // asked second: the counter may since count something else
        receipts.fail(new IOException("the archive has stopped recording"));
        recordedToken = published;
      }
      while (recordedToken < published && ends[AckTracker.index(recordedToken + 1)] <= position) {
        receipts.acknowledge(++recordedToken);
      }
    }

    @Override
    public void idle() {
      idle(0);
    }

    @Override
    public void reset() {
      strategy.reset();
    }
  }

  @Override
  public AckTracker receipts() {
    return receipts;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    archive.replay(visitor);
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    try (completions;
        archive) {
      LibraryCall.attempt(receipts::drain);
    }
  }
}
