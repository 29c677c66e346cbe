package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowLengthTest {
  private static final Profile PROFILE = ProfileReader.read("tradeoffs");

  private static Point row(String log) {
    return PROFILE.points().stream()
        .filter(it -> it.writers() == 64 && it.log().replicas() == 1 && it.log().name().equals(log))
        .findFirst()
        .orElseThrow();
  }

  private static Observation window(String log, Limit.Cause cause) {
    return Observation.of(row(log).stored(), 0, 0)
        .time(Instant.EPOCH, 1)
        .metric("cores", 2.0)
        .limit(new Limit(cause, "Evidence.", "Advice."))
        .ok();
  }

  /** A volume of 40 MiB/s with burst credits showed 1.6 times its rate in windows of 200 ms. */
  @ParameterizedTest
  @CsvSource({"async, BANDWIDTH, WHOLE", "async, ONE_CORE, SHORT", "group, BANDWIDTH, SHORT"})
  void shouldNotShortenTheWindowsOfADiskWhoseBandwidthIsTheLimit(
      String log, Limit.Cause cause, WindowLength length) {
    assertEquals(
        length,
        WindowLength.after(List.of(window("mmap", Limit.Cause.ONE_CORE), window(log, cause))));
  }

  @Test
  void shouldNotOverlookTheBandwidthInARunOfDurableLogs() {
    assertEquals(
        WindowLength.WHOLE, WindowLength.after(List.of(window("group", Limit.Cause.BANDWIDTH))));
    assertEquals(WindowLength.SHORT, WindowLength.after(List.of()));
  }

  /** After a cold rehearsal, the first block showed 13,700 puts/s where 2,550 last. */
  @ParameterizedTest
  @CsvSource({
    "SHORT, COMPILER, group, BANDWIDTH, true",
    "SHORT, COMPILER, async, BANDWIDTH, true",
    "SHORT, COMPILER, async, ONE_CORE, false",
    "SHORT, ONE_CORE, group, BANDWIDTH, false",
    "WHOLE, COMPILER, async, BANDWIDTH, false"
  })
  void shouldNotKeepAShortWindowThatIsTheFirstToNameTheBandwidth(
      WindowLength length, Limit.Cause rehearsed, String log, Limit.Cause cause, boolean again) {
    List<Observation> earlier = List.of(window("mmap", rehearsed));
    assertEquals(again, length.overrates(PROFILE, row(log), window(log, cause), earlier));
  }

  @ParameterizedTest
  @CsvSource({
    "SHORT, blocks=9, 200, 3",
    "WHOLE, blocks=9, 500, 6",
    "SHORT, observation.time=100ms, 100, 6",
    "SHORT, observation.time=500ms, 500, 6",
    "SHORT, observation.time=2s, 2000, 6",
    "SHORT, observation.sustain=10m, 200, 600"
  })
  void shouldNotOverrideALengthThatTheUserHasChosen(
      WindowLength length, String change, long ms, long sustainS) {
    Profile profile = ProfileReader.read("tradeoffs", List.of(change));
    Limits limits = length.of(profile, row("async"));

    assertEquals(ms * 1_000_000, limits.timeNs());
    assertEquals(sustainS * 1_000_000_000, limits.sustainNs());
  }
}
