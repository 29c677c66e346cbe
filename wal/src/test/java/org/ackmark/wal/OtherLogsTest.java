package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The logs outside the contracts: one in memory, and a program's own that has only the defaults.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OtherLogsTest {
  private final List<Long> visited = new CopyOnWriteArrayList<>();
  private final RecordVisitor noting = (lsn, _) -> visited.add(lsn);

  private static Wal withDefaultMethods() throws IOException {
    Wal log = Wal.open(new SimDisk("sim"), Harness.lazy(Variant.BUFFERED));
    InvocationHandler forwarding =
        (proxy, method, arguments) -> {
          try {
            return method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(log, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (Wal)
        Proxy.newProxyInstance(Wal.class.getClassLoader(), new Class<?>[] {Wal.class}, forwarding);
  }

  @Test
  void shouldEndAReplayAtTheGivenLsnByDefault() throws Exception {
    try (Wal wal = withDefaultMethods()) {
      wal.commit(Harness.append(wal, 1, 5, 100));

      assertEquals(3, wal.replay(2, 3, noting));
      assertEquals(3, wal.replay(4, 2, noting));
      assertEquals(List.of(2L, 3L), visited);
    }
  }

  @Test
  void shouldFollowOnlyDurableRecordsByDefault() throws Exception {
    Wal wal = withDefaultMethods();
    wal.await(Harness.append(wal, 1, 2, 100), Level.SYNCED);
    wal.commit(Harness.append(wal, 1, 1, 100));
    Background<Long> follower = Background.start(() -> wal.follow(1, Level.SYNCED, noting));
    Harness.await("it follows", () -> visited.size() >= 2);
    assertEquals(List.of(1L, 2L), visited);

    wal.await(3, Level.SYNCED);
    Harness.await("it follows on", () -> visited.size() == 3);
    wal.close();
    assertEquals(3, follower.join());
  }

  @ParameterizedTest
  @EnumSource
  void shouldServeEveryCallerInMemory(Caller caller) throws Exception {
    try (Wal wal = Wal.open(new SimDisk("unused"), Harness.small(Variant.MEMORY))) {
      Calls listeners = new Calls();
      caller.run(
          100,
          number -> {
            long lsn = wal.append(Harness.record(1, number, 3000));
            wal.commit(lsn, listeners);
            Uninterrupted.run(() -> wal.commit(lsn));
          });

      listeners.await(100);
      listeners.requireSuccess();
      assertThrows(IllegalArgumentException.class, () -> wal.follow(1, Level.WRITTEN, noting));
    }
  }
}
