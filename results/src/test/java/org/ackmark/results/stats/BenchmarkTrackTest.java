package org.ackmark.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class BenchmarkTrackTest {
  private static final double[] QUIET = {100, 101, 99, 100, 102, 98, 100, 101, 99, 100, 101, 99};
  private static final double[] NOISY = {100, 108, 93, 100, 107, 92, 100, 106, 94, 100, 108, 93};

  private final BenchmarkTrack track = new BenchmarkTrack(Math.log(1.1));
  private int runs;

  /** Returns the first letter of each run's state. */
  private String states(double... times) {
    StringBuilder states = new StringBuilder();
    for (double time : times) {
      track.add(runs++, Math.log(time));
      BenchmarkTrack.judge(List.of(track));
      states.append(track.standing().map(it -> it.state().name().charAt(0)).orElse('-'));
    }
    return states.toString();
  }

  private static double[] times(int count, double time) {
    return DoubleStream.generate(() -> time).limit(count).toArray();
  }

  @Test
  void shouldNotLetLuckyRunsEndARegression() {
    states(NOISY);
    assertEquals("SSF", states(130, 130, 130));
    for (int i = 0; i < 20; i++) {
      assertEquals("RRFFF", states(108, 109, 125, 130, 128));
    }
    assertEquals(NOISY.length, track.standing().orElseThrow().firstBad());
    assertEquals("RRU", states(108, 107, 108), "it is over, but too noisy for a pass");
  }

  @Test
  void shouldPassAClearFixAtOnceAndFindTheSameLossAgain() {
    states(QUIET);
    states(times(40, 125));
    assertEquals("PF", states(100, 125));
    assertEquals("RRP", states(100, 101, 100), "one such run has been luck before");
    assertTrue(states(125, 125, 125).endsWith("F"));
  }

  @Test
  void shouldNotPassAPartialFix() {
    states(QUIET);
    assertEquals("FFFFF", states(300, 120, 120, 120, 120));
  }

  @Test
  void shouldLearnASlowRunnerFromItsFirstSpike() {
    states(QUIET);
    assertEquals("FPPP", states(180, 100, 101, 99));
    assertFalse(states(180, 100, 101, 99, 180, 100).contains("F"));
  }

  @Test
  void shouldNotTakeTheFailedRunsBeforeAnAcceptanceForNoise() {
    states(QUIET);
    states(times(12, 200));
    track.accept(false);
    assertEquals("PPSSF", states(201, 199, 240, 240, 240));
  }

  @Test
  void shouldKeepFailedRunsOutOfEveryReference() {
    Random random = new Random(Long.getLong("seed", 1));
    for (int series = 0; series < 500; series++) {
      BenchmarkTrack each = new BenchmarkTrack(0.1);
      Set<Integer> failed = new HashSet<>();
      double level = 0;
      for (int run = 0; run < 60; run++) {
        level = random.nextInt(6) == 0 ? 0.3 * random.nextInt(4) : level;
        each.add(run, level + 0.02 * random.nextGaussian());
        BenchmarkTrack.judge(List.of(each));
        if (run < 3 && random.nextInt(5) == 0) {
          each.failAgainstFirstRun();
        }
        assertTrue(Collections.disjoint(failed, each.referenceRuns()), "series " + series);
        if (random.nextInt(20) == 0) {
          each.accept(random.nextBoolean());
          failed.clear(); // a person has approved of this level
        } else if (each.standing().filter(it -> it.state() == Standing.State.FAILED).isPresent()) {
          failed.add(run);
        }
      }
    }
  }

  @Test
  void shouldNotLetAFixedLossJoinAYoungReference() {
    states(100, 101, 99, 125, 125, 125, 100, 100, 100);
    assertTrue(states(125, 125, 125).endsWith("F"));
  }

  @Test
  void shouldLetABenchmarkWithTwoSpeedsRecover() {
    for (int i = 0; i < 7; i++) {
      states(100, 101, 130);
    }
    assertTrue(states(160, 160, 208, 160, 160, 208, 160, 160, 208, 160).endsWith("F"));
    assertTrue(states(100, 101, 130, 100, 101, 130).endsWith("UUUU"));
  }

  @Test
  void shouldNotTakeAFamiliarFastOutlierForAFix() {
    states(QUIET);
    states(80, 100, 125, 125, 125);
    assertEquals("FRF", states(125, 100, 125));
  }
}
