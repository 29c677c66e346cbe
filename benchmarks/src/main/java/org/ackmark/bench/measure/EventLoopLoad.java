package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.ackmark.wal.AckListener;

/**
 * A closed-loop load generator in which one event loop thread keeps a fixed number of commits in
 * flight. The thread blocks on a queue of acknowledgements, and appends a new record for each. A
 * commit's latency ends when its acknowledgement is dequeued.
 */
final class EventLoopLoad implements Load {
  private final CommitTarget target;
  private final WriterGroup group;
  private final Writer writer;
  private final List<Slot> slots = new ArrayList<>();
  private final BlockingQueue<Slot> acknowledged;
  private Thread thread; // null while the load rests

  EventLoopLoad(CommitTarget target, WriterGroup group, int slotCount) {
    this.target = target;
    this.group = group;
    this.writer = group.add(target.shard());
    this.acknowledged = new ArrayBlockingQueue<>(slotCount);
    for (int i = 0; i < slotCount; i++) {
      slots.add(new Slot());
    }
  }

  @Override
  public void start(long durationNs) {
    thread = Thread.ofPlatform().daemon().name("ackmark-event-loop").start(this::run);
  }

  private void run() {
    group.awaitStart();
    try {
      for (Slot slot : slots) {
        slot.submit(System.nanoTime());
      }
      for (int inFlight = slots.size(); inFlight > 0; ) {
        inFlight -= acknowledged.take().next() ? 0 : 1;
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      group.fail(e);
    }
    group.busiest().threadEnds();
  }

  @Override
  public void drain() throws InterruptedException {
    if (thread != null) {
      thread.join();
      thread = null;
    }
  }

  /** One commit in flight. The queue orders the accesses to its fields. */
  private final class Slot implements AckListener.Brief {
    private long startNs;
    private int size;
    private IOException failure;

    void submit(long nowNs) throws IOException {
      startNs = nowNs;
      ByteBuffer record = writer.record();
      size = writer.lastSize();
      target.commit(target.append(record), this);
    }

    @Override
    public void completed(long lsn, IOException cause) {
      failure = cause;
      acknowledged.add(this);
    }

    /** Ends the commit, and returns whether another has begun. */
    boolean next() throws IOException {
      if (failure != null) {
        throw failure;
      }
      long nowNs = System.nanoTime();
      writer.committed(size, startNs, nowNs);
      boolean goesOn = group.isOpen();
      if (goesOn) {
        submit(nowNs);
      }
      return goesOn;
    }
  }
}
