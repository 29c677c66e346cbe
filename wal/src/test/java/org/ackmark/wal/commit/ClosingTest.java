package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.WalFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClosingTest {
  private final IOException failure = new IOException("the last sync has failed");
  private final AtomicInteger runs = new AtomicInteger();
  private Closing closing;

  /** Its result is whether its thread is still interrupted. */
  private final FutureTask<Boolean> second =
      new FutureTask<>(() -> {
        Thread.currentThread().interrupt();
        closing.close();
        return Thread.interrupted();
      });

  private void letSecondWait() {
    runs.incrementAndGet();
    Thread thread = Thread.ofPlatform().daemon().start(second);
    while (thread.getState() != Thread.State.TIMED_WAITING) {
      assertTrue(thread.isAlive(), "it has not waited");
      Thread.yield();
    }
  }

  @Test
  void shouldNotLetAnInterruptEndTheWait() throws Exception {
    closing = Closing.of(this::letSecondWait);
    closing.close();
    assertTrue(second.get());
    assertEquals(1, runs.get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotHideAFailureFromACallThatWaits(boolean foreign) {
    closing = foreign ? Closing.ofForeign(this::failLate) : Closing.of(this::failLate);
    assertSame(failure, assertThrows(IOException.class, closing::close));

    Throwable shared = assertThrows(ExecutionException.class, second::get).getCause();
    assertSame(failure, assertInstanceOf(WalFailedException.class, shared).getCause());
    assertEquals(1, runs.get());
  }

  private void failLate() throws IOException {
    letSecondWait();
    throw failure;
  }

  @Test
  void shouldNeitherForgetAFailureNorThrowTheSameExceptionTwice() {
    closing =
        Closing.of(() -> {
          throw failure;
        });
    assertSame(failure, assertThrows(IOException.class, closing::close));
    assertSame(failure, assertThrows(IOException.class, closing::close).getCause());
  }

  @Test
  void shouldNotTakeAnErrorOrARefusalForTheEnd() throws Exception {
    closing =
        Closing.of(() -> {
          switch (runs.incrementAndGet()) {
            case 1 -> throw new OutOfMemoryError("planned");
            case 2 -> closing.close(); // it would wait for itself
            default -> {}
          }
        });
    assertThrows(OutOfMemoryError.class, closing::close);
    assertThrows(IllegalStateException.class, closing::close);
    closing.close();
    closing.close();
    assertEquals(3, runs.get());
  }
}
