package org.ackmark.bench.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.results.model.BackgroundPlace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTest {
  private static final long MS = 1_000_000;

  private static Scalar typed(String text) {
    return new Scalar(SourceLocation.of("--option"), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1KiB:0          | the weight '0' for 1KiB",
        "1KiB:-1         | the weight '-1' for 1KiB",
        "1KiB:NaN        | the weight 'NaN'",
        "1KiB:1e999      | the weight '1e999'",
        "1KiB            | which is not a size with a weight",
        "1KiB:1,         | which is not a size",
        "0B:1            | has '0B:1', whose size must be from 1B to 16MiB",
        "1B:1,4TiB:1     | has '4TiB:1', whose size must be from 1B to 16MiB",
        "100:1           | needs a unit",
        "1KiB:1,1024B:2  | lists 1KiB twice",
      })
  void shouldRefuseABadMixByName(String text, String sentence) {
    String said =
        assertThrows(IllegalArgumentException.class, () -> SizeMix.parse(text, SizeMix.OF_RECORDS))
            .getMessage();
    assertTrue(said.contains(sentence), said);
  }

  @ParameterizedTest
  @ValueSource(strings = {"390B:73,8KiB:22.5", "8KiB:22.5 390B:73", " 390 B : 73%, 8 KiB:22.50"})
  void shouldReadAMixAsPeopleTypeIt(String text) {
    assertEquals("390B:73,8KiB:22.5", SizeMix.parse(text, SizeMix.OF_RECORDS).toString());
  }

  @Test
  void shouldDrawByWeightAndBySeedAlone() {
    SizeMix mix = SizeMix.parse("1B:73,2B:22,3B:5", SizeMix.OF_RECORDS);
    Function<Long, List<Integer>> drawn =
        seed -> IntStream.generate(mix.draws(seed)).limit(20_000).boxed().toList();
    assertEquals(drawn.apply(7L), drawn.apply(7L));
    assertNotEquals(drawn.apply(7L), drawn.apply(8L));
    assertEquals(14_600.0, Collections.frequency(drawn.apply(7L), 0), 250);
    assertEquals(1_000.0, Collections.frequency(drawn.apply(7L), 2), 120);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chekpoint                      | did you mean 'checkpoint'",
        "bytes=1GiB                     | key 'period' is missing",
        "bytes=1TiB period=1s           | must be from 1MiB to 64GiB",
        "checkpoint period=0s           | must be from 100ms",
        "checkpoint within=3s           | must not be longer than 'period'",
        "checkpoint compaction          | not a name=value pair",
        "checkpoint perod=3s            | did you mean 'period'",
        "checkpoint period=3s period=4s | is given twice",
      })
  void shouldRefuseBadBackgroundIoByName(String text, String sentence) {
    String said =
        assertThrows(UsageException.class, () -> BackgroundIo.read(typed(text))).getMessage();
    assertTrue(said.contains(sentence), said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "checkpoint",
        "compaction",
        "compaction period=5s",
        "bytes=3MiB period=1s within=250ms syncEvery=1MiB file=new"
      })
  void shouldNotChangeBackgroundIoThatARunStoresForResuming(String text) {
    assertEquals(text, BackgroundIo.read(typed(text)).toString());
  }

  @Test
  void shouldNotEndAWindowWithinAPeriod() {
    Scenario beside = new Scenario(null, null, BackgroundIo.CHECKPOINT, BackgroundPlace.BESIDE);
    assertEquals(6_000 * MS, beside.windowNs(4_001 * MS));
    assertEquals(
        6_000 * MS,
        new Scenario(null, beside.bursts(), beside.background(), BackgroundPlace.ALONE)
            .windowNs(6_000 * MS));
    assertEquals(3 * (128L << 20), beside.backgroundBytes(4_001 * MS));
    assertEquals(
        0,
        new Scenario(null, beside.bursts(), beside.background(), BackgroundPlace.ALONE)
            .backgroundBytes(4_001 * MS));
    assertEquals(4_001 * MS, Scenario.PLAIN.windowNs(4_001 * MS));
  }

  @Test
  void shouldKeepOrderShareAndMeanRateInBursts() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100; round++) {
      long withinNs = random.nextLong(MS, 900 * MS);
      long atNs = random.nextLong(1_000 * MS - withinNs);
      Bursts bursts =
          new Bursts(1_000 * MS, withinNs, atNs, round % 4 == 0 ? 100 : random.nextInt(1, 100));
      int inside = 0;
      double lastNs = 0;
      for (int i = 0; i < 2_000; i++) {
        double evenNs = (i + 0.5) * MS;
        double ns = bursts.timeOf(evenNs);
        assertTrue(ns >= lastNs && ns < 2_000 * MS, bursts::toString);
        assertEquals(evenNs, bursts.evenOf((long) ns), 10_000, bursts::toString);
        assertEquals(
            (long) Math.floor((ns - atNs - withinNs) / (1_000 * MS)) + 1,
            bursts.endedBefore(evenNs),
            bursts::toString);
        inside += ns % (1_000 * MS) >= atNs && ns % (1_000 * MS) < atNs + withinNs ? 1 : 0;
        lastNs = ns;
      }
      assertEquals(20 * bursts.percent(), inside, 2);
    }
  }

  @Test
  void shouldShortenThePauseAndNotTheBurst() {
    Bursts watched = Bursts.read(typed("percent=50 within=1s period=101s"));
    Bursts played = watched.shortenedTo(2_000 * MS);
    assertEquals(1_000 * MS, played.withinNs());
    assertEquals(
        99.01, played.percent()); // 50 events in the burst, and 0.5 in a second of the pause
    assertEquals(25.5, watched.rateFactor(played), 0.01);
    assertEquals(played, Bursts.read(typed(played.toString())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "percent=2.5% within=200 ms period=1.5 seconds",
        "percent = 2,5 %, within=200  MS,period=1.5s",
        "percent=2.5,within=200ms , period=1500ms",
        "percent=2.5   within=200ms period=1.5s"
      })
  void shouldNotRefuseInBurstsWhatOtherOptionsAccept(String text) {
    assertEquals(
        Bursts.read(typed("percent=2.5 within=200ms period=1.5s")), Bursts.read(typed(text)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2,500", "8 0", "80%%", "%", "101%", "80 ms"})
  void shouldNotGuessAShareOfBursts(String percent) {
    assertThrows(
        UsageException.class, () -> Bursts.read(typed("within=1s period=2s percent=" + percent)));
  }
}
