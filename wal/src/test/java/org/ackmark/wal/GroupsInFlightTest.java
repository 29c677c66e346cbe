package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The device decides whether several groups are in flight, or one after the other. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupsInFlightTest {
  /** With shorter writes, a busy machine's slow wake-ups would decide instead of the device. */
  private static final long WRITE_NS = 1_000_000;

  /** As many as fill several groups of {@link #GROUP_BYTES}, so that one is always ready. */
  private static final int WRITERS = 128;

  private static final int GROUP_BYTES = 4 << 10;

  /** More than while the log tries what it does not keep to. */
  private static final int WRITES_IN_A_ROW = 150;

  private final SimDisk disk = new SimDisk("sim");
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger aloneInARow = new AtomicInteger();
  private final AtomicInteger togetherInARow = new AtomicInteger();
  private volatile boolean stopped;
  private Wal wal;

  @AfterEach
  void close() throws Exception {
    stopped = true;
    disk.hook(_ -> {});
    Harness.close(wal);
  }

  @Test
  void shouldWriteOneGroupAtATimeWhereWritesDelayEachOther() throws Exception {
    Object device = new Object();
    run(() -> {
      synchronized (device) {
        LockSupport.parkNanos(WRITE_NS * inFlight.get());
      }
    });

    Harness.await("one group at a time", () -> aloneInARow.get() >= WRITES_IN_A_ROW);
  }

  @Test
  void shouldWriteSeveralGroupsAtATimeWhereWritesDoNotDelayEachOther() throws Exception {
    run(() -> LockSupport.parkNanos(WRITE_NS));

    Harness.await("several groups at a time", () -> togetherInARow.get() >= WRITES_IN_A_ROW);
  }

  @Test
  void shouldNeverOverlapWritesOnAFileSystemThatCopiesOnWrite() throws Exception {
    Disk copying =
        new ForwardingDisk(disk) {
          @Override
          public boolean copiesOnWrite() {
            return true;
          }
        };
    AtomicInteger writes = new AtomicInteger();
    run(
        copying,
        () -> {
          writes.incrementAndGet();
          LockSupport.parkNanos(WRITE_NS);
        });

    Harness.await("writes", () -> writes.get() > WRITES_IN_A_ROW);
    assertTrue(aloneInARow.get() >= WRITES_IN_A_ROW, "alone=" + aloneInARow);
  }

  private void run(Runnable write) throws IOException {
    run(disk, write);
  }

  /** Each listener commits the next record. */
  private void run(Disk home, Runnable write) throws IOException {
    wal =
        Wal.open(
            home,
            WalOptions.of(Variant.GROUP_DIRECT)
                .withSegmentBytes(8 << 20)
                .withGroup(GROUP_BYTES, 0, 5));
    disk.hook(operation -> during(operation, write));
    for (int i = 0; i < WRITERS; i++) {
      commitNext();
    }
  }

  private void commitNext() throws IOException {
    wal.commit(
        wal.append(Harness.record(1, 1, 100)),
        (_, failure) -> {
          if (failure == null && !stopped) {
            try {
              commitNext();
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          }
        });
  }

  private void during(Operation operation, Runnable write) {
    if (operation.kind() != Kind.WRITE || operation.method() != FileMethod.DIRECT_DSYNC) {
      return;
    }
    boolean alone = inFlight.incrementAndGet() == 1;
    write.run();
    alone &= inFlight.getAndDecrement() == 1;
    (alone ? aloneInARow : togetherInARow).incrementAndGet();
    (alone ? togetherInARow : aloneInARow).set(0);
  }
}
