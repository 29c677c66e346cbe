package org.ackmark.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairedRatioTest {
  @ParameterizedTest
  @ValueSource(ints = {3, 5, 6, 8, 24})
  void shouldMissTheTrueRatioAboutOnceInTwenty(int blocks) {
    Random random = new Random(blocks);
    int misses = 0;
    for (int run = 0; run < 1_000; run++) {
      Map<Integer, Double> values = new HashMap<>();
      Map<Integer, Double> base = new HashMap<>();
      for (int block = 0; block < blocks; block++) {
        base.put(block, Math.exp(random.nextGaussian()));
        values.put(block, 3 * base.get(block) * Math.exp(0.2 * random.nextGaussian()));
      }
      PairedRatio ratio = PairedRatio.of(values, base).orElseThrow();
      misses += ratio.low() > 3 || ratio.high() < 3 ? 1 : 0;
    }
    assertTrue(misses > 15 && misses < 70, "misses=" + misses);
  }

  @Test
  void shouldNotPushTheIntervalsOutOfATableIfOneIsWide() {
    assertEquals("±99%", new RateInterval(1, 0.5, 1.99, 3).plusMinus());
    assertEquals("wide", new RateInterval(1, 0.5, 1.996, 3).plusMinus());
  }

  @Test
  void shouldTellApartOnlyGrossDifferencesWithoutAnInterval() {
    Map<Integer, Double> base = Map.of(0, 1.0, 1, 1.0);
    assertTrue(PairedRatio.of(Map.of(0, 15.0, 1, 30.0), base).orElseThrow().above());
    assertFalse(PairedRatio.of(Map.of(0, 1.2, 1, 1.2), base).orElseThrow().toldApart());
    assertFalse(PairedRatio.of(Map.of(0, 0.3, 1, 9.0), base).orElseThrow().toldApart());
    assertEquals(Optional.empty(), PairedRatio.of(Map.of(2, 9.0), base));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6, 8, 24})
  void shouldRarelyMissTheTrueRate(int blocks) {
    Random random = new Random(blocks);
    int misses = 0;
    for (int run = 0; run < 1_000; run++) {
      RateInterval rate =
          RateInterval.of(
              DoubleStream.generate(() -> 3 * Math.exp(0.2 * random.nextGaussian()))
                  .limit(blocks)
                  .toArray());
      misses += rate.low() > 3 || rate.high() < 3 ? 1 : 0;
    }
    assertTrue(misses > 15 && misses < 70, "misses=" + misses);
  }
}
