package org.ackmark.bench.jmh;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Wal;

/**
 * A load without waiting threads: a fixed number of commits is always in flight. When one is
 * acknowledged, its listener runs on the log's completion thread, records the time, and appends the
 * next record.
 */
final class CallbackLoad implements ClosedLoad {
  private static final long POLL_INTERVAL_NS = 1_000_000;

  private final Harness harness;
  private final Wal log;
  private final LoadBatch batch;
  private final Writer source;
  private final Supplier<Writer> timer;
  private final List<Slot> slots = new ArrayList<>();
  private final AtomicInteger outstanding = new AtomicInteger();

  CallbackLoad(Harness harness, int slotCount, LoadBatch batch) {
    this.harness = harness;
    this.log = harness.log();
    this.batch = batch;
    Writer shared = harness.meter().writer();
    this.source = shared;
    // One histogram for each thread, not for each slot, whose cache misses the log would pay for.
    this.timer =
        harness.acknowledgesConcurrently()
            ? ThreadLocal.withInitial(harness.meter()::writer)::get
            : () -> shared;
    for (int i = 0; i < slotCount; i++) {
      slots.add(new Slot());
    }
  }

  @Override
  public void start() throws IOException {
    outstanding.set(slots.size());
    for (Slot slot : slots) {
      slot.submit();
    }
  }

  @Override
  public void drain() {
    while (outstanding.get() > 0) {
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
  }

  /**
   * One record in flight. Only the submitter uses its fields, and after the commit the listener.
   */
  private final class Slot implements AckListener {
    private long startNs;

    void submit() throws IOException {
      startNs = System.nanoTime();
      log.commit(log.append(source.record().duplicate()), this);
    }

    @Override
    public void completed(long lsn, IOException failure) {
      if (failure != null) {
        end(failure);
        return;
      }
      timer.get().committed(startNs, System.nanoTime());
      batch.done();
      if (harness.meter().open()) {
        next();
      } else {
        outstanding.decrementAndGet();
      }
    }

    private void next() {
      try {
        submit();
      } catch (IOException | RuntimeException e) {
        end(e);
      }
    }

    private void end(Exception cause) {
      outstanding.decrementAndGet();
      batch.failed(cause);
    }
  }
}
