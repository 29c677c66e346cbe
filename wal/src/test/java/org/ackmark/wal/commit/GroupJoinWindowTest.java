package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when and how often the committer polls a join window. */
class GroupJoinWindowTest {
  private final GroupJoinWindow window = new GroupJoinWindow();

  @Test
  void shouldBeWatchedUntilItsDeadline() {
    window.begin(7, System.nanoTime() + TimeUnit.HOURS.toNanos(1));

    assertTrue(window.pollIntervalNs() > 0);
    assertTrue(window.isWatched());
    assertTrue(window.isAwaited());
  }

  @Test
  void shouldLetTheCommitterSleepWhenNobodyComesBack() throws Exception {
    long deadlineNs = System.nanoTime();
    window.begin(7, deadlineNs);
    TimeUnit.MILLISECONDS.sleep(6);

    assertTrue(window.pollIntervalNs() > 0, "one more poll");
    assertFalse(window.isOpen());
    assertEquals(0, window.pollIntervalNs());
    assertFalse(window.isWatched());
  }

  @Test
  void shouldBeCheckedSeldomOnlyUntilAnAlert() {
    long millisecondNs = TimeUnit.MILLISECONDS.toNanos(1);
    window.relax();
    assertTrue(intervalAtDeadlineNs() > millisecondNs);

    assertTrue(window.alert(), "the committer sleeps too long");
    assertFalse(window.alert(), "one signal is enough");
    assertTrue(intervalAtDeadlineNs() < millisecondNs);
  }

  @Test
  void shouldBeCheckedLessOftenOnlyWhileAllWritersReturn() {
    long oftenNs = intervalAtDeadlineNs();
    for (int group = 0; group < 100; group++) {
      window.end(true);
    }
    assertEquals(oftenNs, intervalAtDeadlineNs(), "a miss would delay 1 % of the groups");
    for (int group = 0; group < 100; group++) {
      window.end(true);
    }
    assertTrue(intervalAtDeadlineNs() > oftenNs);
    window.end(false);
    assertEquals(oftenNs, intervalAtDeadlineNs());
  }

  private long intervalAtDeadlineNs() {
    window.begin(7, 1);
    return window.pollIntervalNs(1);
  }
}
