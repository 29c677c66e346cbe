package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

  @Test
  void shouldStopWorkThatHangsAndLeaveNoInterrupt() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    assertEquals(Optional.empty(), Deadline.within(1, () -> never.await(1, TimeUnit.MINUTES)));
    assertFalse(Thread.interrupted());
  }

  @Test
  void shouldNotHideResultsOrFailuresThatComeInTime() throws Exception {
    assertEquals(Optional.of(7), Deadline.within(HOUR_NS, () -> 7));
    Deadline.Work<Integer> failing =
        () -> {
          throw new IOException("no space");
        };
    assertThrows(IOException.class, () -> Deadline.within(HOUR_NS, failing));
  }
}
