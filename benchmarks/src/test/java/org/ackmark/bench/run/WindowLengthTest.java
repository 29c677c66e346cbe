package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WindowLengthTest {
  private static WindowLength length(String... changes) {
    Profile profile = ProfileReader.read("tradeoffs", List.of(changes));
    Point alone =
        profile.points().stream()
            .filter(it -> it.writers() == 64 && it.log().replicas() == 1)
            .findFirst()
            .orElseThrow();
    return new WindowLength(alone, profile);
  }

  /** A volume of 40 MiB/s with burst credits showed 1.6 times its rate in windows of 200 ms. */
  @ParameterizedTest
  @CsvSource({"40000, 500, 6000", "200000, 500, 6000", "256000, 400, 4800", "2000000, 200, 2400"})
  void shouldNotShortenTheWindowsOfASlowDisk(double perSecond, long windowMs, long sustainMs) {
    Limits limits = length().at(perSecond);

    assertEquals(windowMs, Math.round(limits.timeNs() / 1e6));
    assertEquals(sustainMs, Math.round(limits.sustainNs() / 1e6));
  }

  @Test
  void shouldNotGuessTheLengthOfTheFirstWindow() {
    assertEquals(500_000_000, length().after(List.of()).timeNs());
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 2000})
  void shouldNotOverrideAShortOrALongWindowThatTheUserHasChosen(long ms) {
    assertEquals(ms * 1_000_000, length("observation.time=" + ms + "ms").at(2e6).timeNs());
  }
}
