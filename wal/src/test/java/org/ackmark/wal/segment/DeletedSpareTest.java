package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that are no part of the log may be deleted while it runs. */
@Timeout(60)
class DeletedSpareTest {
  @ParameterizedTest
  @CsvSource({
    "RECYCLED, spare-, RENAME",
    "RECYCLED, spare-, DELETE",
    "RECYCLED, new-, OPEN",
    "RECYCLED, new-, RENAME",
    "PREPARED, prepared-, RENAME",
    "PREPARED, new-000000000000, OPEN"
  })
  void shouldNotFailIfTheFileIsGoneJustBeforeItsUse(
      Preallocation preallocation, String prefix, Operation.Kind use) throws Exception {
    SimDisk disk = new SimDisk("log");
    WalOptions options =
        WalOptions.of(Variant.GROUP).withSegmentBytes(16 << 10).withPreallocation(preallocation, 2);
    AtomicBoolean deleted = new AtomicBoolean();
    long lastLsn = 0;
    try (Wal log = Wal.open(disk, options)) {
      disk.hook(step -> {
        if (step.kind() == use && step.name().startsWith(prefix) && !deleted.getAndSet(true)) {
          disk.delete(step.name());
        }
      });
      for (int after = 0; after < 4; after += deleted.get() ? 1 : 0) {
        lastLsn = log.append(ByteBuffer.allocate(9000));
        log.commit(lastLsn);
        if (preallocation == Preallocation.RECYCLED) {
          log.truncateBefore(lastLsn);
        } else {
          Thread.sleep(100); // only an idle log prepares spares
        }
        if (use == Operation.Kind.DELETE) {
          log.releaseSpares();
        }
      }
    }

    try (Wal log = Wal.open(disk, options)) {
      assertEquals(lastLsn, log.replay(log.firstLsn(), (_, _) -> {}));
    }
  }
}
