package org.ackmark.results.judge.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.results.model.Guarantee;
import org.junit.jupiter.api.Test;

class LossBoundTest {
  private static final long MS = 1_000_000;
  private static final long MIB = 1 << 20;
  private static final LossBound WINDOW = LossBound.of(20 * MS, 4 * MIB);

  @Test
  void shouldRejectALossThatExceedsAnyOneLimit() {
    LossBound bound = new LossBound(3, 20 * MS, MIB);
    assertTrue(bound.allows(3, 20 * MS, MIB));
    assertFalse(bound.allows(4, 20 * MS, MIB));
    assertFalse(bound.allows(3, 20 * MS + 1, MIB));
    assertFalse(bound.allows(3, 20 * MS, MIB + 1));
  }

  @Test
  void shouldNotOverlookASingleEmptyCommit() {
    assertFalse(LossBound.NOTHING.allows(1, 0, 0));
    assertTrue(LossBound.NOTHING.allows(0, 0, 0));
  }

  @Test
  void shouldNotTakeALimitOfOneKindForALimitOfAnother() {
    assertTrue(WINDOW.within(LossBound.ofTime(20 * MS)));
    assertTrue(WINDOW.within(LossBound.ofBytes(4 * MIB)));
    assertFalse(WINDOW.within(LossBound.ofTime(19 * MS)));
    assertFalse(LossBound.ofTime(1).within(LossBound.ofBytes(MIB)));
    assertFalse(LossBound.of(1L, null, null).within(LossBound.ofTime(20 * MS)));
    assertTrue(LossBound.NOTHING.within(LossBound.ofTime(1)));
    assertFalse(LossBound.ofTime(1).within(LossBound.NOTHING));
  }

  @Test
  void shouldReadEachStoredFormOfNothingAndOfAnything() {
    assertEquals(LossBound.NOTHING, LossBound.of(0L, 0L));
    assertEquals(LossBound.NOTHING, LossBound.of(0L, null));
    assertEquals(LossBound.NOTHING, LossBound.of(0L, null, null));
    assertEquals(LossBound.ANYTHING, LossBound.of(null, null));
    assertEquals(0, LossBound.NOTHING.nsOrNull());
    assertNull(LossBound.ofTime(MS).bytesOrNull());
    assertNull(LossBound.ofBytes(MIB).nsOrNull());
  }

  @Test
  void shouldApplyTheWindowOnlyBeyondTheGuarantee() {
    Guarantee guarantee = Guarantee.PROCESS_CRASH;
    assertEquals(LossBound.NOTHING, LossBound.promised(guarantee, WINDOW, CrashClass.KILL));
    assertEquals(WINDOW, LossBound.promised(guarantee, WINDOW, CrashClass.KERNEL));
  }

  @Test
  void shouldNameEachLimitAndNoOther() {
    assertEquals("20 ms/4 MiB", WINDOW.cell());
    assertEquals("20 ms and 4 MiB", WINDOW.inWords());
    assertEquals("1 commit", LossBound.of(1L, null, null).cell());
    assertEquals("nothing", LossBound.NOTHING.inWords());
    assertEquals("unbounded", LossBound.ANYTHING.cell());
    assertEquals("any number of writes", LossBound.ANYTHING.inWords());
  }

  @Test
  void shouldRejectANegativeLimit() {
    assertThrows(IllegalArgumentException.class, () -> LossBound.ofTime(-1));
  }
}
