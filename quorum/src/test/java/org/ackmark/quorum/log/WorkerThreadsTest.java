package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The threads of a log end when all that was handed to them is done, and not before. */
@Timeout(60)
class WorkerThreadsTest {

  // An executor's own close drops what waits when its caller is interrupted.
  @Test
  void shouldNotifyAllWaitersThoughWhoeverClosesItIsInterrupted() throws Exception {
    Workers workers = Workers.threads("test");
    List<String> notified = new CopyOnWriteArrayList<>();
    CountDownLatch notifying = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    workers.completions().execute(() -> notified.add(slowly(notifying, goOn)));
    workers.completions().execute(() -> notified.add("second"));
    notifying.await();
    Thread closer =
        Thread.ofPlatform()
            .start(() -> {
              Thread.currentThread().interrupt();
              workers.close();
              notified.add("closed, interrupted=" + Thread.currentThread().isInterrupted());
            });
    closer.join(100); // it has gone too far by then, if it does
    goOn.countDown();
    closer.join();
    assertEquals(List.of("first", "second", "closed, interrupted=true"), notified);
  }

  private static String slowly(CountDownLatch notifying, CountDownLatch goOn) {
    notifying.countDown();
    try {
      goOn.await();
      return "first";
    } catch (InterruptedException e) {
      return "a listener was interrupted";
    }
  }

  @Test
  void shouldLetAListenerCloseThem() throws Exception {
    Workers workers = Workers.threads("test");
    CountDownLatch closed = new CountDownLatch(1);
    workers
        .completions()
        .execute(() -> {
          workers.close();
          closed.countDown();
        });
    closed.await();
  }

  // A store is opened again with the opener, and so with the workers, of the one that was closed.
  @Test
  void shouldRunTasksAgainAfterTheyWereClosed() throws Exception {
    try (WorkerThread network = new WorkerThread("network")) {
      for (Workers workers : List.of(Workers.threads("test"), Workers.onNetwork("test", network))) {
        workers.close();
        CountDownLatch ran = new CountDownLatch(2);
        workers.completions().execute(ran::countDown);
        workers.background().execute(ran::countDown);
        ran.await();
        workers.close();
      }
    }
  }

  @Test
  void shouldLetNobodyWaitOnTheThreadThatWouldWakeHim() throws Exception {
    try (WorkerThread network = new WorkerThread("network");
        Workers workers = Workers.onNetwork("test", network)) {
      CountDownLatch notified = new CountDownLatch(1);
      boolean[] mayBlock = {true};
      workers
          .completions()
          .execute(() -> {
            mayBlock[0] = workers.mayBlock();
            notified.countDown();
          });
      notified.await();
      assertFalse(mayBlock[0], "a listener may not");
      assertTrue(workers.mayBlock(), "others may");
    }
  }

  @Test
  void shouldNotifyAllWaitersOnTheNetworksThreadBeforeItEnds() {
    List<Integer> notified = new CopyOnWriteArrayList<>();
    try (WorkerThread network = new WorkerThread("network")) {
      Workers workers = Workers.onNetwork("test", network);
      for (int i = 0; i < 100; i++) {
        int each = i;
        workers.completions().execute(() -> notified.add(each));
      }
      workers.close();
      assertEquals(100, notified.size());
    }
  }
}
