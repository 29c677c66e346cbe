package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A caller is about to write its record, which is cut off, and writes a newer record instead. */
class LateWriterTest {
  @ParameterizedTest
  @EnumSource(names = {"SYNC", "DSYNC", "GROUP"})
  void shouldNotForgetThoseWhoWaitForWhatItHasWritten(Variant variant) throws Exception {
    CompletableFuture<Long> followed = new CompletableFuture<>();
    WalOptions options = Harness.lazy(variant).withIdleMarkNs(TimeUnit.HOURS.toNanos(1));
    try (Wal wal = Wal.open(new SimDisk("sim"), options)) {
      Background.start(() -> wal.follow(1, Level.WRITTEN, (lsn, _) -> followed.complete(lsn)))
          .awaitBlockedIn("awaitPassively");
      Harness.append(wal, 1, 1, 100);
      Harness.append(wal, 1, 2, 100);
      Background<Void> late;
      synchronized (field(field(wal, "core"), "ioLock")) { // no call of the log can hold it there
        late = Background.await(wal, 2, Level.WRITTEN);
        late.awaitBlockedIn("write");
        wal.truncateAfter(0);
        Harness.append(wal, 1, 1, 100);
      }

      assertInstanceOf(IOException.class, late.failure());
      assertEquals(1, followed.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS));
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
