package org.ackmark.bench.measure.open;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WakeUpLeadTest {
  private static final int WAITS = 20_000;

  /** What simulated senders have experienced. */
  private record Outcome(double lateShare, double spinningCpus) {}

  @ParameterizedTest
  @ValueSource(longs = {3_000, 60_000})
  void shouldNotWakeLateMostOfTheTimeOnAFastOrASlowMachine(long delayNs) {
    Outcome outcome = simulate(1, 1_000_000, random -> random.nextLong(delayNs / 2, delayNs));
    assertEquals(0.25, outcome.lateShare(), 0.05);
  }

  @Test
  void shouldNotSpinLongerBecauseOfRareStalls() {
    Outcome outcome = simulate(1, 1_000_000, random -> random.nextInt(50) == 0 ? 900_000 : 30_000);
    assertTrue(outcome.spinningCpus() < 0.005, outcome::toString);
  }

  @Test
  void shouldNotSpinThroughWaitsThatAreShorterThanAWakeUp() {
    assertEquals(0, simulate(1, 20_000, _ -> 15_000).spinningCpus());
  }

  /** Without the limit, each of these senders would spin for a quarter of its time. */
  @Test
  void shouldNotTakeACpuWhenManySendersWakeErratically() {
    Outcome outcome = simulate(64, 400_000, random -> random.nextBoolean() ? 5_000 : 300_000);
    assertEquals(0.1, outcome.spinningCpus(), 0.02);
  }

  private static Outcome simulate(int senders, long gapNs, ToLongFunction<Random> delays) {
    WakeUpLead lead = new WakeUpLead();
    Random random = new Random(1);
    long late = 0;
    long spunNs = 0;
    for (long dueNs = gapNs; dueNs <= WAITS * gapNs; dueNs += gapNs) {
      for (int i = 0; i < senders; i++) {
        long alarmNs = lead.alarmNs(dueNs - gapNs, dueNs);
        long wokeNs = alarmNs + delays.applyAsLong(random);
        lead.woke(wokeNs, alarmNs, dueNs);
        late += wokeNs > dueNs ? 1 : 0;
        spunNs += Math.max(0, dueNs - wokeNs);
      }
    }
    return new Outcome((double) late / WAITS / senders, (double) spunNs / WAITS / gapNs);
  }
}
