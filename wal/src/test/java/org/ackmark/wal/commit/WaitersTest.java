package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nobody may stay parked whose LSN is durable. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class WaitersTest {
  /** Enough threads to sleep on a futex. */
  private static final int LARGE_GROUP = 20;

  private final Waiters waiters = new Waiters();
  private final AtomicLong durable = new AtomicLong();

  /** Two syncs end at a time: the second finds the list empty, as the first is looking at it. */
  @Test
  void shouldWakeWhoIsSettledWhileAnotherThreadLooksAtTheList() throws Exception {
    CountDownLatch enlisted = new CountDownLatch(1);
    Thread waiter =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try {
                waiters.await(1, new Epoch(), lsn -> lsn <= durable.get(), enlisted::countDown);
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            });
    enlisted.await();
    while (waiter.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    AtomicBoolean second = new AtomicBoolean();
    waiters.wake(lsn -> {
      boolean settled = lsn <= durable.get();
      if (second.compareAndSet(false, true)) {
        durable.set(1);
        waiters.wake(at -> at <= durable.get());
      }
      return settled;
    });

    waiter.join(TimeUnit.SECONDS.toMillis(30));
    assertTrue(second.get());
    assertFalse(waiter.isAlive(), "durable, and never woken");
  }

  /** A policy that finds nobody waiting would go to sleep, and the thread would wait for ever. */
  @Test
  void shouldShowWhoStillWaitsWhileOthersAreWoken() throws Exception {
    Thread waiter =
        start(
                1,
                () -> {
                  waiters.await(1, new Epoch(), lsn -> lsn <= durable.get(), () -> {});
                  return null;
                })
            .getFirst();
    awaitListed(waiters, 1);
    AtomicBoolean seemedEmpty = new AtomicBoolean();
    waiters.wake(_ -> {
      seemedEmpty.compareAndSet(false, waiters.isEmpty());
      return false;
    });

    waiter.interrupt();
    waiter.join();
    assertFalse(seemedEmpty.get());
    assertTrue(waiters.isEmpty());
  }

  @Test
  void shouldGiveUpAtItsDeadlineAndBeWokenBeforeIt() throws Exception {
    Waiters.Settled settled = lsn -> lsn <= durable.get();
    assertFalse(waiters.await(1, new Epoch(), settled, System.nanoTime() + 1_000_000));
    Thread syncing =
        Thread.ofPlatform()
            .start(() -> {
              durable.set(1);
              waiters.wake(settled);
            });
    assertTrue(
        waiters.await(1, new Epoch(), settled, System.nanoTime() + TimeUnit.SECONDS.toNanos(50)));
    syncing.join();
    assertTrue(
        waiters.await(1, new Epoch(), settled, System.nanoTime()),
        "it is there, whatever the time");
  }

  /** One group ends while threads of the next one sleep already. */
  @Test
  void shouldWakeEveryThreadOfLargeGroups() throws Exception {
    int records = 4000;
    Waiters waiters = new Waiters(TimeUnit.HOURS.toNanos(1)); // no thread wakes by itself
    Waiters.Settled settled = lsn -> lsn <= durable.get();
    AtomicLong appended = new AtomicLong();
    List<Thread> threads =
        start(
            2 * LARGE_GROUP,
            () -> {
              for (long lsn = appended.incrementAndGet();
                  lsn <= records;
                  lsn = appended.incrementAndGet()) {
                waiters.await(lsn, new Epoch(), settled, () -> {});
              }
              return null;
            });
    while (durable.get() < records) {
      long group = appended.get();
      if (group >= durable.get() + LARGE_GROUP || group >= records) {
        waiters.nextGroup();
        durable.set(group);
        waiters.wake(settled);
      } else {
        Thread.onSpinWait();
      }
    }

    for (Thread thread : threads) {
      thread.join(TimeUnit.SECONDS.toMillis(30));
      assertFalse(thread.isAlive(), "durable, and never woken");
    }
  }

  @Test
  void shouldEndTheWaitOfAnInterruptedThreadAfterLargeGroups() throws Exception {
    Waiters waiters = new Waiters(1_000_000);
    Waiters.Settled settled = lsn -> lsn <= durable.get();
    Callable<Void> waiting =
        () -> {
          waiters.await(durable.get() + 1, new Epoch(), settled, () -> {});
          return null;
        };
    List<Thread> first = start(LARGE_GROUP, waiting);
    awaitListed(waiters, LARGE_GROUP);
    durable.set(1);
    waiters.wake(settled);
    for (Thread thread : first) {
      thread.join();
    }
    waiters.nextGroup();
    Thread interrupted = start(1, waiting).getFirst();
    awaitListed(waiters, 1);
    interrupted.interrupt();

    interrupted.join(TimeUnit.SECONDS.toMillis(30));
    assertFalse(interrupted.isAlive(), "interrupted, and still waiting");
  }

  private static void awaitListed(Waiters waiters, int threads) {
    while (waiters.count(threads) < threads) {
      Thread.onSpinWait();
    }
  }

  private static List<Thread> start(int count, Callable<Void> task) {
    return Stream.generate(() -> Thread.ofPlatform().daemon().start(new FutureTask<>(task)))
        .limit(count)
        .toList();
  }
}
