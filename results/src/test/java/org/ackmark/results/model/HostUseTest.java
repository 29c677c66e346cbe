package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostUseTest {
  @ParameterizedTest
  @CsvSource({"20, 1, false", "3000, 1, true", "600, 1, true", "600, 250, false", ", 1, false"})
  void shouldTellAFollowerThatFallsBehindFromAFarOne(Double lag, double tripMs, boolean behind) {
    HostUse follower =
        HostUseBuilder.builder().host("cyrene").lagRecords(lag).roundTripNs(tripMs * 1e6).build();
    assertEquals(behind, follower.fellBehind(2_000, 2_000_000_000L));
  }
}
