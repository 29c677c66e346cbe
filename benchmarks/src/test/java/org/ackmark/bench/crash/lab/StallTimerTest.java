package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class StallTimerTest {
  private static final int LOOKS = (int) (StallTimer.MAX_NS / StallTimer.POLL_INTERVAL_NS);
  private static final int MANY = 10 * LOOKS;

  /**
   * Returns the number of polls at this interval until the timeout; {@link #MANY} if it never
   * comes.
   */
  private static int looks(long everyNs, LongUnaryOperator progressAt) {
    AtomicLong clock = new AtomicLong();
    StallTimer timer = new StallTimer(clock::get);
    for (int poll = 1; poll < MANY; poll++) {
      clock.addAndGet(everyNs);
      if (timer.isOver(progressAt.applyAsLong(poll))) {
        return poll;
      }
    }
    return MANY;
  }

  @Test
  void shouldTimeOutWithoutProgress() {
    assertEquals(LOOKS, looks(StallTimer.POLL_INTERVAL_NS, poll -> 0));
    assertEquals(2 * LOOKS, looks(StallTimer.POLL_INTERVAL_NS / 2, poll -> 0));
  }

  @Test
  void shouldNotTimeOutDuringProgress() {
    assertEquals(MANY, looks(StallTimer.POLL_INTERVAL_NS, poll -> poll / (LOOKS - 1)));
  }

  /** On a busy machine the polling thread waits for a processor, and so does the log. */
  @Test
  void shouldNotTimeOutSoonerWhenPollsAreLate() {
    assertEquals(LOOKS, looks(30 * StallTimer.POLL_INTERVAL_NS, poll -> 0));
  }

  @Test
  void shouldNotTimeOutWhileTheLogIsBlocked() {
    assertEquals(MANY, looks(0, poll -> 0));
    assertEquals(MANY, looks(-1, poll -> 0)); // by several at a time
  }
}
