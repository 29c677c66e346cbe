package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class StallTimerTest {
  private static final int LOOKS = (int) (StallTimer.MAX_NS / StallTimer.LOOK_NS);
  private static final int MANY = 10 * LOOKS;

  /**
   * After how many looks it is over, which come so long after one another; {@link #MANY}: never.
   */
  private static int looks(long everyNs, LongUnaryOperator progressAt) {
    AtomicLong clock = new AtomicLong();
    StallTimer patience = new StallTimer(clock::get);
    for (int look = 1; look < MANY; look++) {
      clock.addAndGet(everyNs);
      if (patience.isOver(progressAt.applyAsLong(look))) {
        return look;
      }
    }
    return MANY;
  }

  @Test
  void shouldEndWhenNothingHappens() {
    assertEquals(LOOKS, looks(StallTimer.LOOK_NS, look -> 0));
    assertEquals(2 * LOOKS, looks(StallTimer.LOOK_NS / 2, look -> 0));
  }

  @Test
  void shouldNotEndWhileSomethingHappens() {
    assertEquals(MANY, looks(StallTimer.LOOK_NS, look -> look / (LOOKS - 1)));
  }

  /** On a busy machine whoever looks waits for a processor, and so does the log. */
  @Test
  void shouldNotEndSoonerWhenEachLookComesLate() {
    assertEquals(LOOKS, looks(30 * StallTimer.LOOK_NS, look -> 0));
  }

  @Test
  void shouldNotEndWhileTheLogIsKeptFromItsWork() {
    assertEquals(MANY, looks(0, look -> 0));
    assertEquals(MANY, looks(-1, look -> 0)); // by several at a time
  }
}
