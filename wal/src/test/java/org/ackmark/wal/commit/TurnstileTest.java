package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnstileTest {
  private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);
  private static final Executor VIRTUAL = Thread::startVirtualThread;

  /** Its thread has ended inside, as after a stack overflow. */
  private static Turnstile occupied(long patienceNs) throws InterruptedException {
    Turnstile turnstile = new Turnstile(patienceNs);
    Thread.startVirtualThread(turnstile::enter).join();
    return turnstile;
  }

  @Test
  void shouldNeitherAdmitTwoThreadsNorLeaveOneAsleep() throws InterruptedException {
    Turnstile turnstile = new Turnstile(FOREVER_NS);
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger mostInside = new AtomicInteger();
    CountDownLatch passed = new CountDownLatch(100);
    for (int i = 0; i < 100; i++) {
      VIRTUAL.execute(() -> {
        try (Turnstile _ = turnstile.enter()) {
          mostInside.accumulateAndGet(inside.incrementAndGet(), Math::max);
          Thread.yield();
          inside.decrementAndGet();
        }
        passed.countDown();
      });
    }

    passed.await();
    assertEquals(1, mostInside.get());
  }

  @Test
  void shouldNotWaitForEverForAThreadThatNeverLeaves() throws Exception {
    Turnstile turnstile = occupied(1_000_000);

    CompletableFuture.runAsync(() -> turnstile.enter().close(), VIRTUAL).get();
  }

  @Test
  void shouldNotHoldUpAPlatformThread() throws InterruptedException {
    Turnstile turnstile = occupied(FOREVER_NS);

    Thread.ofPlatform().daemon().start(() -> turnstile.enter().close()).join();
  }

  @Test
  void shouldNeitherHoldUpAnInterruptedThreadNorLoseItsInterrupt() throws Exception {
    Turnstile turnstile = occupied(FOREVER_NS);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

    VIRTUAL.execute(() -> {
      Thread.currentThread().interrupt();
      turnstile.enter().close();
      interrupted.complete(Thread.interrupted());
    });

    assertTrue(interrupted.get());
  }
}
