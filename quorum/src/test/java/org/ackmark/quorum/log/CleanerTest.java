package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.function.Consumer;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

class CleanerTest {
  /** Otherwise the log is never cleaned again, and nobody is notified. */
  @Test
  void shouldTryAgainAfterAnError() throws Exception {
    Consumer<Exception> breaking =
        _ -> {
          throw new OutOfMemoryError("injected");
        };
    try (Wal log = Wal.open(new SimDisk("athens"), WalOptions.of(Variant.MEMORY))) {
      Cleaner cleaner = new Cleaner(log, Runnable::run, breaking);
      for (int i = 0; i < 2; i++) { // the log has no such record
        assertThrows(OutOfMemoryError.class, () -> cleaner.forgetBelow(5));
      }
    }
  }
}
