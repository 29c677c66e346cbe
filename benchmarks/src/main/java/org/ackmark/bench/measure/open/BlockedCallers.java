package org.ackmark.bench.measure.open;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.Target;
import org.ackmark.bench.measure.WriterGroup;

/**
 * Sends the records of an open-loop load through blocking threads, one per in-flight record. Each
 * thread writes a record and waits for its acknowledgement, so the response time includes the delay
 * until the thread is scheduled again.
 */
final class BlockedCallers implements InFlight.Callers {
  private static final long NOTHING = Long.MIN_VALUE;

  private final Target target;
  private final Ticker ticker;
  private final InFlight inFlight;
  private final BlockingQueue<Caller> idle;
  private final List<Caller> all = new ArrayList<>();
  private volatile boolean closed;

  BlockedCallers(
      Target target,
      Ticker ticker,
      WriterGroup group,
      int count,
      Thread.Builder threads,
      InFlight inFlight) {
    this.target = target;
    this.ticker = ticker;
    this.inFlight = inFlight;
    this.idle = new ArrayBlockingQueue<>(count);
    for (int i = 0; i < count; i++) {
      Caller caller = new Caller(group.records());
      caller.thread = threads.unstarted(caller::work);
      all.add(caller);
      idle.add(caller);
    }
    all.forEach(caller -> caller.thread.start());
  }

  /** One thread. The sender sets {@code intendedNs} to start a commit; the thread resets it. */
  private final class Caller {
    private final Records records;
    private Thread thread;
    private int inFront;
    private int size;
    private volatile long intendedNs = NOTHING;

    Caller(Records records) {
      this.records = records;
    }

    void give(long intended, int front, int itsSize) {
      size = itsSize;
      inFront = front;
      intendedNs = intended;
      LockSupport.unpark(thread);
    }

    void work() {
      while (!closed) {
        long intended = intendedNs;
        if (intended == NOTHING) {
          LockSupport.park(this);
          continue;
        }
        long sentNs = ticker.nowNs();
        IOException failure = committed();
        int front = inFront;
        int sentSize = size;
        intendedNs = NOTHING;
        idle.add(this); // before the report: after it, the sender may need this caller
        inFlight.completed(intended, sentNs, front, sentSize, failure);
      }
    }

    private IOException committed() {
      try {
        if (target.log() == null) {
          target.put(records.nextValue(size));
        } else {
          target.write(records.next(size));
        }
        return null;
      } catch (IOException e) {
        return e;
      } catch (RuntimeException e) {
        return new IOException(e.toString(), e);
      } catch (InterruptedException e) {
        return new IOException("a writer thread was interrupted", e);
      }
    }
  }

  @Override
  public void send(long intendedNs, int inFront, int size) throws IOException {
    Caller caller = idle.poll();
    if (caller == null) {
      throw new IllegalStateException(
          "no writer thread is free to send the next record: callers=" + all.size());
    }
    caller.give(intendedNs, inFront, size);
  }

  @Override
  public void close() {
    closed = true; // a thread that still waits for the log ends when the log is closed
    all.forEach(caller -> LockSupport.unpark(caller.thread));
  }
}
