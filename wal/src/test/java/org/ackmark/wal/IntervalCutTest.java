package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A log that syncs at an interval holds writers back at the bound of its lag; cuts come there. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IntervalCutTest {
  private static final long HOUR_NS = 3_600_000_000_000L;

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldFailAWriterAtTheBoundWhoseRecordIsCutOff(Variant variant) throws Exception {
    SimDisk disk = new SimDisk("sim");
    Wal wal = Wal.open(disk, Harness.small(variant).withInterval(HOUR_NS, HOUR_NS, 1000));
    try {
      wal.await(Harness.append(wal, 1, 1, 50), Level.WRITTEN);
      Hold hold = Hold.of(Operation.Kind.SYNC);
      disk.hook(hold);
      Background<Void> syncing = Background.await(wal, 1, Level.SYNCED);
      hold.awaitArrivals(1);
      Harness.append(wal, 1, 1, 5000); // more than may be acknowledged before it is synced
      Background<Void> cut =
          Background.start(() -> {
            wal.truncateAfter(1);
            return null;
          });
      cut.awaitBlockedIn("cutAfter"); // before the syncer, which would make the record durable
      Background<Void> writer = Background.await(wal, 2, Level.WRITTEN);
      Harness.await("it is written", () -> wal.counters().writtenBytes() > 5000);
      writer.awaitBlockedIn("acknowledge");
      Harness.await("the syncer queues behind the cut", IntervalCutTest::isSyncerQueued);
      hold.release();

      syncing.join();
      cut.join();
      assertInstanceOf(IOException.class, writer.failure());
    } finally {
      Harness.close(wal);
    }
  }

  /** Its other waits end by themselves; one that comes later could overtake the cut. */
  private static boolean isSyncerQueued() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("ackmark-syncer"))
        .anyMatch(thread -> thread.getState() == Thread.State.BLOCKED);
  }
}
