package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What listeners and waiting callers learn when their record is cut off. */
@ParameterizedClass(name = "{0}")
@EnumSource(value = Variant.class, mode = EnumSource.Mode.EXCLUDE, names = "MEMORY")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbackCutTest {
  @Parameter Variant variant;

  private final long seed = Seeds.of(CallbackCutTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private final Calls calls = new Calls();
  private final AckListener.Brief brief = calls::completed;
  private Wal wal;

  @BeforeEach
  void open() throws IOException {
    wal = Wal.open(disk, Harness.lazy(variant));
  }

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    Harness.close(wal);
  }

  @Test
  void shouldFailWhoWaitsForWhatIsCutOff() throws Exception {
    wal.await(Harness.append(wal, seed, 10, 100), Level.SYNCED);
    Harness.append(wal, seed, 10, 100); // not written
    Hold hold =
        new Hold(op ->
            op.kind() == Operation.Kind.SYNC_DIRECTORY
                && !Thread.currentThread().getName().startsWith("ackmark-"));
    disk.hook(hold);
    Background<Void> cut =
        Background.start(() -> {
          wal.truncateAfter(10);
          return null;
        });
    hold.awaitArrivals(1); // the cut has begun
    List<Background<Void>> waiters = new ArrayList<>();
    for (long lsn = 11; lsn <= 20; lsn++) {
      wal.await(lsn, Level.SYNCED, calls);
      wal.await(lsn, Level.WRITTEN, brief);
      waiters.add(Background.await(wal, lsn, Level.SYNCED));
      waiters.add(Background.await(wal, lsn, Level.WRITTEN));
    }
    for (Background<Void> waiter : waiters) {
      waiter.awaitBlocked();
    }
    hold.release();
    cut.join();

    calls.await(20);
    calls.failures().forEach(failure -> assertNotNull(failure, "acknowledged, though cut off"));
    for (Background<Void> waiter : waiters) {
      assertInstanceOf(IOException.class, waiter.failure(), "acknowledged, though cut off");
    }
    assertEquals(11, Harness.append(wal, seed + 1, 1, 100));
    Background.commit(wal, 11).join();
  }

  @Test
  void shouldNotifyEachListenerOnceWhenACutRacesWithItsRecord() throws Exception {
    long kept = 0;
    int registered = 0;
    for (int round = 1; round <= 10; round++) {
      long last = Harness.append(wal, seed, 40, 100);
      for (long lsn = kept + 1; lsn <= last; lsn++, registered++) {
        wal.await(lsn, Level.SYNCED, lsn % 3 == 0 ? brief : calls);
      }
      kept += 20;
      wal.truncateAfter(kept);
      calls.await(registered);
      assertEquals(kept, wal.appendedLsn());
      assertEquals(kept, wal.durableLsn());
    }
    long failed = calls.failures().stream().filter(Objects::nonNull).count();
    assertTrue(failed <= registered / 2, "failed=" + failed + ", and half of them were kept");
    Harness.close(wal);
    wal = Wal.open(disk, Harness.lazy(variant));
    Harness.requireAppended(wal, seed, 1, kept, 100);
  }
}
