package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group waits for the writers of the last one only if they come back. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JoinWindowTest {
  private static final int SYNCS = 200;
  private static final int WRITERS = 4;

  private final SimDisk disk = new SimDisk("sim");
  private Wal wal;

  @BeforeEach
  void open() throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(Variant.GROUP).withSegmentBytes(1 << 20));
  }

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    Harness.close(wal);
  }

  /** New requests come during every sync, and nobody comes back. Each wait has its own deadline. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldSeldomWaitForCallersThatNeverReturn(boolean blocking) throws Exception {
    Set<Object> deadlines = ConcurrentHashMap.newKeySet();
    CountDownLatch syncs = new CountDownLatch(SYNCS);
    disk.hook(operation -> {
      if (operation.kind() == Kind.SYNC && syncs.getCount() > 0) {
        deadlines.add(field(field(field(wal, "policy"), "window"), "deadlineNs"));
        request(blocking);
        request(blocking);
        syncs.countDown();
      }
    });
    request(false);
    syncs.await();

    assertTrue(deadlines.size() <= 5, () -> "waits=" + deadlines.size());
  }

  private void request(boolean blocking) {
    try {
      long lsn = wal.append(Harness.record(1, 1, 100));
      if (blocking) {
        Background.commit(wal, lsn).awaitBlocked();
      } else { // from the syncing thread, it might pass for the commit of a listener
        Background.start(
                () -> {
                  wal.commit(lsn, (_, _) -> {});
                  return null;
                })
            .join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }

  /** Without the wait they would stay in two groups. Their commits differ in size. */
  @Test
  void shouldKeepWritersThatReturnInOneGroup() throws Exception {
    AtomicLong commits = new AtomicLong();
    AtomicInteger fullInARow = new AtomicInteger();
    CountDownLatch together = new CountDownLatch(1);
    disk.syncDelay(Duration.ofMillis(10));
    disk.hook(operation -> {
      if (operation.kind() == Kind.SYNC) {
        fullInARow.set(commits.getAndSet(0) == WRITERS ? fullInARow.get() + 1 : 0);
        if (fullInARow.get() == 10) {
          together.countDown();
        }
      }
    });
    List<Background<Void>> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(
          Background.start(() -> {
            for (int round = 0; together.getCount() > 0; round++) {
              for (int records = round % 3; records > 0; records--) {
                wal.append(Harness.record(1, 1, 10));
              }
              long lsn = wal.append(Harness.record(1, 1, 10));
              commits.incrementAndGet();
              wal.commit(lsn);
            }
            return null;
          }));
    }
    Background.joinAll(writers);
  }
}
