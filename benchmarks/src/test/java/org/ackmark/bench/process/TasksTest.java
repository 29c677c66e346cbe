package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Reason;
import org.junit.jupiter.api.Test;

class TasksTest {
  @Test
  void shouldNotTurnAUsersMistakeOrAnIoErrorIntoABug() {
    for (Exception failure : List.of(new UsageException("typo"), new IOException("full"))) {
      Future<Void> failed = CompletableFuture.failedFuture(failure);
      assertSame(failure, assertThrows(Exception.class, () -> Tasks.result(failed)));
    }
  }

  @Test
  void shouldNotTakeABugForAnIoErrorNorNameItsType() {
    Future<Void> failed = CompletableFuture.failedFuture(new ArithmeticException("overflow"));
    String said = Reason.of(assertThrows(IllegalStateException.class, () -> Tasks.result(failed)));
    assertTrue(said.endsWith("overflow") && !said.contains("Exception"), said);
  }

  @Test
  void shouldNotLeaveOtherActionsRunningAfterAFailure() {
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    Tasks.Task failing =
        () -> {
          begun.await();
          throw new IOException("full");
        };
    Tasks.Task endless =
        () -> {
          begun.countDown();
          try {
            new CountDownLatch(1).await();
          } finally {
            ended.set(true);
          }
        };
    assertThrows(
        IOException.class, () -> Tasks.forEach(2, List.of(failing, endless), Tasks.Task::run));
    assertTrue(ended.get());
  }
}
