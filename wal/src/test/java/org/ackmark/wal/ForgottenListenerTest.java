package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A listener comes while another caller writes its record, and nothing is appended afterwards. The
 * record is then neither in the buffer nor written, and no later commit will wake the log.
 */
@ParameterizedClass(name = "{0}")
@MethodSource("org.ackmark.wal.Harness#withFile")
class ForgottenListenerTest {
  @Parameter Variant variant;

  private final SimDisk disk = new SimDisk("sim");
  private final Hold write = Hold.of(Operation.Kind.WRITE);
  private final CompletableFuture<IOException> notified = new CompletableFuture<>();
  private Wal wal;

  @BeforeEach
  void open() throws IOException {
    wal = Wal.open(disk, Harness.lazy(variant));
    disk.hook(write);
    Harness.append(wal, 1, 1, 100);
  }

  @AfterEach
  void close() throws Exception {
    write.release();
    Harness.close(wal);
  }

  @Test
  void shouldSyncForAListenerThoughTheCallerWantsOnlyTheWrite() throws Exception {
    Background<Void> caller = Background.await(wal, 1, Level.WRITTEN);
    listenDuringWrite(Level.SYNCED);
    write.release();

    caller.join();
    assertNull(notified.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void shouldNotifyOfTheWriteThoughTheCallerIsInterruptedBeforeItsSync() throws Exception {
    Background<Void> caller = Background.await(wal, 1, Level.SYNCED);
    listenDuringWrite(Level.WRITTEN);
    caller.thread().interrupt();
    write.release();

    assertNull(notified.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS));
  }

  private void listenDuringWrite(Level level) throws Exception {
    write.awaitArrivals(1);
    wal.await(1, level, (_, failure) -> notified.complete(failure));
    Thread.sleep(20); // lets the log's own thread poll for work
  }
}
