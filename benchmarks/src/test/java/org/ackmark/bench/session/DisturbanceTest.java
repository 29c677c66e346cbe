package org.ackmark.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DisturbanceTest {
  @Test
  void shouldMarkASlowerDevice() {
    Disturbance slower = Disturbance.between(1000L, 1500L, 30);
    assertTrue(slower.exceedsLimit());
    assertEquals("the device became 50 % slower during this block (limit 30 %)", slower.reason());
  }

  @Test
  void shouldJudgeAFasterDeviceLikeASlowerOne() {
    Disturbance faster = Disturbance.between(1500L, 1000L, 30);
    assertTrue(faster.exceedsLimit());
    assertEquals("the device became 50 % faster during this block (limit 30 %)", faster.reason());
  }

  @Test
  void shouldShowALargeChangeAsAFactor() {
    assertEquals(
        "the device became 23 times as fast during this block (limit 100 %)",
        Disturbance.between(22_760L, 1_000L, 100).reason());
  }

  @Test
  void shouldNotMarkASteadyOrUnknownDevice() {
    assertFalse(Disturbance.between(1000L, 1290L, 30).exceedsLimit());
    assertFalse(Disturbance.between(1290L, 1000L, 30).exceedsLimit());
    assertFalse(Disturbance.between(1000L, 1990L, 100).exceedsLimit());
    assertFalse(Disturbance.between(null, 1000L, 30).exceedsLimit());
    assertFalse(Disturbance.between(1000L, null, 30).exceedsLimit());
  }
}
