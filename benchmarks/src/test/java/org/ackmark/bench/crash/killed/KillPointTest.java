package org.ackmark.bench.crash.killed;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class KillPointTest {
  private static final int RECORDS = 600;

  /** Without this test, a point could become unreachable unnoticed when files are renamed. */
  @ParameterizedTest
  @EnumSource
  void shouldBeReachedByASmallLog(KillPoint point) throws Exception {
    SimDisk sim = new SimDisk("sim");
    write(sim, subject(point), () -> false);
    AtomicBoolean onTrap = new AtomicBoolean();
    KillPoint.Trap trap = new KillPoint.Trap(point, point.visits);
    write(new TrappedDisk(sim, trap, () -> onTrap.set(true)), subject(point), onTrap::get);

    assertTrue(onTrap.get(), () -> point.label() + ", visit " + point.visits);
  }

  /** A log that recycles files creates none after its first moments. */
  private static TestedLog subject(KillPoint point) {
    Preallocation blocks =
        point == KillPoint.AFTER_CREATE ? Preallocation.ZERO_FILLED : Preallocation.RECYCLED;
    return SmallLog.of(TestedLog.of(WalOptions.of(Variant.GROUP).withPreallocation(blocks, 2)));
  }

  private static void write(Disk disk, TestedLog subject, BooleanSupplier enough)
      throws IOException, InterruptedException {
    RecordScript script = new RecordScript(1, 100);
    Semaphore room = new Semaphore(8);
    try (ScriptedLog log = subject.open(disk)) {
      if (disk instanceof TrappedDisk trapped) {
        log.compare(script); // as a recovery does
        trapped.recovered();
      }
      for (int i = 1; i <= RECORDS && !enough.getAsBoolean(); i++) {
        room.acquire();
        log.write(script, lsn -> room.release());
        if (i % 50 == 0) {
          log.snapshot();
        }
      }
    }
  }
}
