package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Memory, threads and descriptors stay bounded however long a log runs, and end with it. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ResourcesTest {
  private static final int LARGE_BYTES = 32 << 20;

  private final SimDisk sim = new SimDisk("sim");
  private final Set<LogFile> openFiles = ConcurrentHashMap.newKeySet();

  private final Disk counted =
      new ForwardingDisk(sim) {
        @Override
        protected LogFile wrap(LogFile file, String name, FileMethod method) {
          openFiles.add(file);
          return new ForwardingFile(file) {
            @Override
            public void close() throws IOException {
              openFiles.remove(file);
              super.close();
            }
          };
        }
      };

  private static long directBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .mapToLong(BufferPoolMXBean::getMemoryUsed)
        .sum();
  }

  private static Set<Thread> logThreads() {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeIf(thread -> !thread.getName().startsWith("ackmark-"));
    return threads;
  }

  /** The thread that appended lives on, and so does the reference to the log. */
  @ParameterizedTest
  @EnumSource(names = {"MEMORY", "SYNC", "DIRECT", "GROUP", "GROUP_DIRECT", "ASYNC"})
  @Tag("deep")
  void shouldKeepNothingOnceItIsClosed(Variant variant) throws Exception {
    System.gc();
    long bytesBefore = directBytes();
    Set<Thread> threadsBefore = logThreads();
    WalOptions options =
        Harness.small(variant).withBufferBytes(LARGE_BYTES).withGroup(LARGE_BYTES, 0, 5);
    Wal wal = Wal.open(counted, options.withGroupsInFlight(1));
    wal.commit(Harness.append(wal, 1, 1, 100));
    wal.commit(Harness.append(wal, 1, 1, 100), new Calls());
    wal.replay(1, (_, _) -> {});
    wal.close();

    assertEquals(Set.of(), openFiles);
    Harness.await("its threads end", () -> threadsBefore.containsAll(logThreads()));
    Harness.await(
        "its memory is freed",
        () -> {
          System.gc();
          return directBytes() < bytesBefore + LARGE_BYTES / 2;
        });
    assertEquals(2, wal.appendedLsn());
  }

  @ParameterizedTest
  @EnumSource(names = {"BUFFERED", "MMAP", "GROUP"})
  void shouldNotKeepAFileOpenForEachSegmentThatWasNeverSynced(Variant variant) throws Exception {
    WalOptions options = Harness.lazy(variant).withSegmentBytes(8 << 10);
    try (Wal wal = Wal.open(counted, options)) {
      for (int i = 0; i < 150; i++) {
        wal.await(Harness.append(wal, 1, 1, 3000), Level.WRITTEN); // fills a segment
        assertTrue(openFiles.size() < 70, "openFiles=" + openFiles.size());
      }
      wal.await(150, Level.SYNCED);
      try (Wal again = Wal.open(sim.crashLosingAll(CrashClass.POWER), options)) {
        Harness.requireAppended(again, 1, 1, 150, 3000);
      }
    }
  }

  @Test
  void shouldTakeListenersWhoseLsnsAreFarApart() throws Exception {
    try (Wal wal = Wal.open(sim, Harness.small(Variant.GROUP))) {
      long far = 3_000_000_000L;
      wal.skipTo(far);
      Calls calls = new Calls();
      wal.await(
          1,
          Level.SYNCED,
          (_, _) ->
              Background.start(
                      () -> { // while this listener keeps both waiting
                        wal.commit(Harness.append(wal, 1, 1, 100), calls);
                        wal.await(1, Level.SYNCED, calls);
                        return null;
                      })
                  .failure());

      calls.await(2);
      assertEquals(List.of(1L, far), calls.lsns());
    }
  }
}
