package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class SecondThreadTest {
  private static final int TASKS = 10 * SecondThread.TASKS_OF_CALLER;

  @Test
  void shouldNeitherReorderNorDropTasksOfAnInterruptedCaller() {
    List<Integer> order = new ArrayList<>();
    Set<Thread> threads = new HashSet<>();
    Thread.currentThread().interrupt();
    try (SecondThread second = new SecondThread("tested")) {
      IntStream.range(0, TASKS)
          .forEach(i ->
              second.run(() -> {
                order.add(i);
                threads.add(Thread.currentThread());
              }));
      second.finish();
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(IntStream.range(0, TASKS).boxed().toList(), order);
    assertEquals(2, threads.size());
    assertEquals(
        List.of(Thread.currentThread()), threads.stream().filter(Thread::isAlive).toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, TASKS / 2, TASKS - 1})
  void shouldNeitherHideAFailureNorGoOnAfterIt(int failing) {
    Error failure = new OutOfMemoryError("planned");
    AtomicInteger begun = new AtomicInteger();
    try (SecondThread second = new SecondThread("tested")) {
      Runnable task =
          () -> {
            if (begun.getAndIncrement() == failing) {
              throw failure;
            }
          };
      Error thrown =
          assertThrows(
              Error.class,
              () -> {
                IntStream.range(0, TASKS).forEach(_ -> second.run(task));
                second.finish();
              });
      assertSame(failure, thrown);
    }
    assertEquals(failing + 1, begun.get());
  }
}
