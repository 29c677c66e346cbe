package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.ackmark.results.model.Guarantee;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DriverGuaranteeTest {
  @Test
  void shouldReadWhatMustSurviveHowMuchMayBeLostAndWhetherInOrder() {
    assertEquals(
        new DriverGuarantee(Guarantee.PROCESS_CRASH, 1_000_000_000, true),
        DriverGuarantee.parse("process,1s,order"));
    assertEquals(DriverGuarantee.POWER, DriverGuarantee.parse("power"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"power", "process,1s,order", "kernel,20ms", "nothing"})
  void shouldWriteAPromiseAsItWasRead(String text) {
    assertEquals(text, DriverGuarantee.parse(text).text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "disk", "power,1s", "process,", "process,1", "process,11s", "kernel,0s"})
  void shouldRejectAnEmptyOrContradictoryPromise(String text) {
    assertThrows(IllegalArgumentException.class, () -> DriverGuarantee.parse(text));
  }
}
