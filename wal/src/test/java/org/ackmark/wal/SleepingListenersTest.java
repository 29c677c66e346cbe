package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener that is added to an idle log which acknowledges before a sync: who writes for it. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"BUFFERED", "ASYNC", "MMAP"})
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class SleepingListenersTest {
  @Parameter Variant variant;

  private final long seed = Seeds.of(SleepingListenersTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private final Set<Thread> writers = ConcurrentHashMap.newKeySet();
  private Wal wal;

  @BeforeEach
  void open() throws IOException {
    wal = Wal.open(disk, Harness.lazy(variant));
    disk.hook(op -> {
      if (op.kind() == Operation.Kind.WRITE) {
        writers.add(Thread.currentThread());
      }
    });
  }

  @AfterEach
  void close() throws Exception {
    Harness.close(wal);
  }

  private long append() throws IOException {
    return wal.append(Harness.record(seed, 1, 100));
  }

  /** Commits a record, and returns the completion thread when it sleeps again. */
  private Thread commitAndRest() throws Exception {
    CompletableFuture<Thread> told = new CompletableFuture<>();
    wal.commit(append(), (_, _) -> told.complete(Thread.currentThread()));
    Thread notifier = told.get();
    Harness.await("it is awake", () -> notifier.getState() == Thread.State.WAITING);
    return notifier;
  }

  @Test
  void shouldNotWakeTwoThreadsOneAfterTheOther() throws Exception {
    Thread notifier = commitAndRest();
    writers.clear();
    for (int i = 0; i < 100 && !writers.contains(notifier); i++) {
      Thread.sleep(1); // until the background writer has stopped spinning
      commitAndRest();
    }
    assertTrue(writers.contains(notifier), writers::toString);
  }

  @Test
  void shouldNotLeaveTheWriteToAThreadThatSleepsInAListener() throws Exception {
    commitAndRest();
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    wal.commit(
        append(),
        (_, _) -> {
          entered.complete(null);
          released.join();
        });
    entered.get();
    try {
      long lsn = append();
      wal.commit(lsn, (_, _) -> {});
      Harness.await("lsn=" + lsn + " is not written", () -> wal.writtenLsn() >= lsn);
    } finally {
      released.complete(null);
    }
  }
}
