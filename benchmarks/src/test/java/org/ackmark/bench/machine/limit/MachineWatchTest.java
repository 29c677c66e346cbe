package org.ackmark.bench.machine.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.results.judge.limit.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineWatchTest {
  @TempDir private Path directory;

  @Test
  void shouldSeeTheCollectionsOfThisJvm() {
    assertEquals(1, jvmPausesAfter(MachineWatchTest::collectFor10Ms));
  }

  @Test
  void shouldNotBlameTheCollectorForAnotherPause() {
    assertEquals(0, jvmPausesAfter(() -> TimeUnit.HOURS.toNanos(1)));
  }

  /** Runs the pause within the watch's first sleep, on a clock that no other delay can move. */
  private long jvmPausesAfter(LongSupplier pauseNs) {
    AtomicLong nowNs = new AtomicLong();
    CompletableFuture<Void> paused = new CompletableFuture<>();
    LongSupplier clock =
        () -> {
          if (nowNs.addAndGet(PauseMeter.SLEEP_NS / 10) == PauseMeter.SLEEP_NS / 2) {
            nowNs.addAndGet(pauseNs.getAsLong());
            paused.complete(null);
          }
          return nowNs.get();
        };
    try (MachineWatch watch = MachineWatch.start(MeasuredDirectory.of(directory), clock)) {
      paused.join();
      return watch.stop().use().pauses(Wait.JVM_PAUSE).count();
    }
  }

  private static long collectFor10Ms() {
    long endMs = collectionMs() + 10;
    while (collectionMs() < endMs) {
      System.gc();
    }
    return TimeUnit.MILLISECONDS.toNanos(10);
  }

  private static long collectionMs() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }

  @Test
  void shouldCallOnlyAnEvenRateSteady() {
    assertTrue(MachineWatch.isSteady(List.of(1000.0, 1002.0, 998.0, 1000.0, 1200.0)));
    assertFalse(MachineWatch.isSteady(List.of(1000.0, 1300.0, 700.0, 850.0, 1200.0)));
    assertFalse(MachineWatch.isSteady(List.of(1000.0, 1000.0)));
  }
}
