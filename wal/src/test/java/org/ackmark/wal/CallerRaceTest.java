package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One caller stands still in a write, and others go on. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class CallerRaceTest {
  private final SimDisk disk = new SimDisk("sim");

  private static boolean isLogWrite(Operation operation) {
    return operation.kind() == Operation.Kind.WRITE && operation.name().startsWith("segment-");
  }

  @ParameterizedTest
  @EnumSource(names = {"DSYNC", "DIRECT"})
  void shouldNotAcknowledgeAboveTheDurableLsnWhileAnotherCallerWritesOn(Variant variant)
      throws Exception {
    AtomicInteger writes = new AtomicInteger();
    Hold second = new Hold(operation -> isLogWrite(operation) && writes.incrementAndGet() == 2);
    try (Wal wal = Wal.open(disk, Harness.small(variant))) {
      disk.hook(second);
      Background<Void> other =
          Background.await(wal, Harness.append(wal, 1, 4, 10_000), Level.WRITTEN);
      second.awaitArrivals(1);
      try {
        Background.commit(wal, 1).join();
        assertTrue(wal.durableLsn() >= 1, "durableLsn=" + wal.durableLsn());
      } finally {
        second.release();
      }
      other.join();
    }
  }

  @Test
  void shouldNotFinishClosingAFailedLogWhileACallerWrites() throws Exception {
    Hold slow = Hold.of(Operation.Kind.WRITE);
    AtomicBoolean fails = new AtomicBoolean();
    Wal wal = Wal.open(disk, Harness.small(Variant.GROUP_DIRECT));
    disk.hook(operation -> {
      if (fails.get() && isLogWrite(operation)) {
        throw new IOException("Input/output error (planned)");
      }
      slow.before(operation);
    });
    Background<Void> writer = Background.commit(wal, Harness.append(wal, 1, 1, 100));
    slow.awaitArrivals(1);
    fails.set(true);
    Exception failure = Background.commit(wal, Harness.append(wal, 1, 1, 100)).failure();
    assertInstanceOf(WalFailedException.class, failure);

    Background<Void> closing = Harness.closing(wal);
    try {
      closing
          .thread()
          .join(200); // on a slow day too short for a faulty log, never for a correct one
      assertFalse(closing.isDone(), "that write could land in the log after its next opening");
    } finally {
      slow.release();
    }
    assertInstanceOf(WalFailedException.class, closing.failure());
    assertInstanceOf(WalFailedException.class, writer.failure());
  }

  @Test
  void shouldLeaveTheCarriersToOthersWhileInterruptedVirtualThreadsWaitForRoom() throws Exception {
    Hold slow = Hold.of(Operation.Kind.WRITE);
    try (Wal wal = Wal.open(disk, Harness.small(Variant.GROUP_DIRECT).withGroupsInFlight(1))) {
      disk.hook(slow);
      List<Background<?>> callers = new ArrayList<>();
      callers.add(Background.commit(wal, Harness.append(wal, 1, 1, 100)));
      slow.awaitArrivals(1);
      Harness.append(wal, 1, 6, 10_000); // the buffer takes no seventh
      try {
        AtomicInteger begun = new AtomicInteger();
        int threads = Runtime.getRuntime().availableProcessors() + 1;
        for (int i = 0; i < threads; i++) {
          callers.add(
              Background.startVirtual(() -> {
                begun.incrementAndGet();
                Thread.currentThread().interrupt();
                wal.append(Harness.record(1, 0, 10_000));
                assertTrue(Thread.interrupted(), "it stays interrupted");
                return null;
              }));
        }
        Harness.await("each gets a carrier", () -> begun.get() == threads);
      } finally {
        slow.release();
      }
      Background.joinAll(callers);
    }
  }
}
