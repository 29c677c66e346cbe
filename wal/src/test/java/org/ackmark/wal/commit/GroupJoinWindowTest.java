package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a reunion is watched. */
class GroupJoinWindowTest {
  private final GroupJoinWindow reunion = new GroupJoinWindow();

  @Test
  void shouldBeWatchedUntilItsDeadline() {
    reunion.begin(7, System.nanoTime() + TimeUnit.HOURS.toNanos(1));

    assertTrue(reunion.pollIntervalNs() > 0);
    assertTrue(reunion.isWatched());
    assertTrue(reunion.isAwaited());
  }

  @Test
  void shouldLetTheCommitterSleepWhenNobodyComesBack() throws Exception {
    long deadlineNs = System.nanoTime();
    reunion.begin(7, deadlineNs);
    TimeUnit.MILLISECONDS.sleep(6);

    assertTrue(reunion.pollIntervalNs() > 0, "one more poll");
    assertFalse(reunion.isOpen());
    assertEquals(0, reunion.pollIntervalNs());
    assertFalse(reunion.isWatched());
  }

  @Test
  void shouldBeCheckedSeldomOnlyUntilAnAlert() {
    long millisecondNs = TimeUnit.MILLISECONDS.toNanos(1);
    reunion.relax();
    assertTrue(maxPollIntervalNs() > millisecondNs);

    assertTrue(reunion.alert(), "the committer sleeps too long");
    assertFalse(reunion.alert(), "one signal is enough");
    assertTrue(maxPollIntervalNs() < millisecondNs);
  }

  /** Tries often, because a stall of this thread ends a reunion. */
  private long maxPollIntervalNs() {
    long longestNs = 0;
    for (int i = 0; i < 100; i++) {
      reunion.begin(7, System.nanoTime());
      longestNs = Math.max(longestNs, reunion.pollIntervalNs());
    }
    return longestNs;
  }
}
