package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.AckListener;

/**
 * A closed-loop load generator that uses callbacks to keep a fixed number of commits in flight.
 * When a commit is acknowledged, its listener runs on the log's completion thread, records the
 * time, and appends the next record.
 */
final class CallbackLoad implements Load {
  private static final long POLL_INTERVAL_NS = 1_000_000;

  private final CommitTarget target;
  private final WriterGroup group;
  private final Writer writer;
  private final boolean concurrent;
  private final Records firstRecords; // listeners already run while the load starts
  private final List<Slot> slots = new ArrayList<>();
  private final AtomicInteger outstanding = new AtomicInteger();

  CallbackLoad(CommitTarget target, WriterGroup group, int slotCount) {
    this.target = target;
    this.group = group;
    // One histogram for all slots: the log would pay for the cache misses of one for each.
    this.writer = group.add(target.shard());
    this.concurrent = target.acknowledgesConcurrently();
    this.firstRecords = group.records();
    for (int i = 0; i < slotCount; i++) {
      slots.add(new Slot());
    }
  }

  @Override
  public void start(long durationNs) {
    outstanding.set(slots.size());
    if (durationNs == 0) {
      submitFirstRecords(() -> true);
    } else {
      // If appends block, listeners may starve this thread, and the caller must end the load in
      // time.
      Thread.ofPlatform()
          .daemon()
          .name("ackmark-caller")
          .start(() -> {
            group.awaitStart();
            submitFirstRecords(group::isOpen);
          });
    }
  }

  private void submitFirstRecords(BooleanSupplier wanted) {
    int started = 0;
    try {
      for (; started < slots.size() && (started == 0 || wanted.getAsBoolean()); started++) {
        ByteBuffer record = firstRecords.next();
        slots.get(started).size = firstRecords.lastSize();
        slots.get(started).submit(record);
      }
    } catch (IOException | RuntimeException | Error e) {
      group.fail(e);
    } finally {
      outstanding.addAndGet(started - slots.size());
    }
  }

  @Override
  public void drain() throws InterruptedException {
    while (outstanding.get() > 0) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NS);
    }
  }

  /** Counts a commit, and returns the next record. */
  private ByteBuffer count(Slot slot, long endNs) {
    writer.committed(slot.size, slot.startNs, endNs);
    ByteBuffer next = writer.record();
    slot.size = writer.lastSize();
    return next;
  }

  private synchronized ByteBuffer countLocked(Slot slot, long endNs) {
    return count(slot, endNs).slice();
  }

  /**
   * One record in flight. Only the submitter uses its fields, and after the commit the listener.
   */
  private final class Slot implements AckListener {
    private long startNs;
    private int size; // its index

    void submit(ByteBuffer record) throws IOException {
      startNs = System.nanoTime();
      target.commit(target.append(record), this);
    }

    @Override
    public void completed(long lsn, IOException failure) {
      if (failure != null) {
        end(failure);
        return;
      }
      ByteBuffer record =
          concurrent ? countLocked(this, System.nanoTime()) : count(this, System.nanoTime());
      if (group.isOpen()) {
        next(record);
      } else {
        outstanding.decrementAndGet();
      }
    }

    private void next(ByteBuffer record) {
      try {
        submit(record);
      } catch (IOException | RuntimeException e) {
        end(e);
      }
    }

    private void end(Exception cause) {
      group.fail(cause);
      outstanding.decrementAndGet();
    }
  }
}
