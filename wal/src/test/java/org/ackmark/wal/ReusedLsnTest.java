package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A cut gives LSNs out again. A thread that waits for a record that was cut off must fail, also
 * when it only wakes after the new record of that LSN was committed.
 */
@ParameterizedClass
@MethodSource("withFile")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class ReusedLsnTest {
  /** Which of two threads is faster decides each round: one round would not show a fault. */
  private static final int ROUNDS = 10;

  @Parameter private Variant variant;

  private final SimDisk disk = new SimDisk("reused");
  private Wal wal;

  static Stream<Variant> withFile() {
    return Harness.withFile();
  }

  @BeforeEach
  void open() throws IOException {
    wal = Wal.open(disk, Harness.lazy(variant));
  }

  @AfterEach
  void close() throws Exception {
    Harness.close(wal);
  }

  /** What a caller may wait by. */
  enum Caller {
    PLATFORM,
    VIRTUAL;

    Background<Void> await(Wal wal, long lsn, Level level) {
      return this == PLATFORM
          ? Background.await(wal, lsn, level)
          : Background.startVirtual(() -> {
            wal.await(lsn, level);
            return null;
          });
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldFailBlockedCallersWhoseLsnIsCommittedAnew(Caller caller) throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      long kept = wal.appendedLsn();
      List<Background<Void>> callers = blockedDuring(caller, () -> wal.truncateAfter(kept));
      wal.await(Harness.append(wal, -round, 2, 50), Level.SYNCED);

      requireFailed(callers);
    }
  }

  /** The durable LSN jumps over theirs. */
  @ParameterizedTest
  @EnumSource
  void shouldFailBlockedCallersWhoseRecordsAreSkipped(Caller caller) throws Exception {
    List<Background<Void>> callers = blockedDuring(caller, () -> wal.skipTo(100));

    requireFailed(callers);
    assertEquals(99, wal.durableLsn());
  }

  /** Whoever asks too late can only be refused while no record has the LSN. */
  @Test
  void shouldRefuseAnLsnThatWasCutOff() throws Exception {
    wal.commit(Harness.append(wal, 1, 3, 50));
    wal.truncateAfter(2);

    for (Level level : Level.values()) {
      assertThrows(IllegalArgumentException.class, () -> wal.await(3, level));
      assertThrows(IllegalArgumentException.class, () -> wal.await(3, level, (_, _) -> {}));
      wal.await(2, level);
    }
  }

  private interface Cut {
    void run() throws IOException;
  }

  /** Threads that wait for two new records while those are cut off; returns after the cut. */
  private List<Background<Void>> blockedDuring(Caller caller, Cut cut) throws Exception {
    long last = Harness.append(wal, 1, 2, 50);
    Hold hold =
        new Hold(op ->
            op.kind() == Operation.Kind.SYNC_DIRECTORY
                && !Thread.currentThread().getName().startsWith("ackmark-"));
    disk.hook(hold);
    Background<Void> cutting =
        Background.start(() -> {
          cut.run();
          return null;
        });
    hold.awaitArrivals(1);
    List<Background<Void>> callers = new ArrayList<>();
    for (long lsn = last - 1; lsn <= last; lsn++) {
      callers.add(caller.await(wal, lsn, Level.SYNCED));
      callers.add(caller.await(wal, lsn, Level.WRITTEN));
    }
    for (Background<Void> each : callers) {
      each.awaitBlockedIn("await");
    }
    hold.release();
    cutting.join();
    return callers;
  }

  private static void requireFailed(List<Background<Void>> callers) {
    for (Background<Void> each : callers) {
      assertInstanceOf(IOException.class, each.failure(), "acknowledged, though cut off");
    }
  }
}
