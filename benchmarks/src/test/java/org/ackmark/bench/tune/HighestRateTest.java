package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class HighestRateTest {
  private static final long HELD = 50_000;
  private final List<Long> tried = new ArrayList<>();

  private VerifiedSetting verify(long rate) {
    tried.add(rate);
    long ns = rate <= HELD ? 1_000_000 : 90_000_000;
    LoadTestResult block =
        new LoadTestResult(0, rate, new Latency(ns, ns, ns, ns, null), null, false);
    return new VerifiedSetting(
        new Finalist(Candidate.of(WalOptions.of(Variant.GROUP)), rate),
        SloParser.parse("p99<10ms"),
        Collections.nCopies(TimeBudget.MIN_BLOCKS, block),
        List.of(),
        List.of(),
        List.of(),
        null);
  }

  private HighestRate from(long rate) throws Exception {
    VerifiedSetting first = verify(rate);
    HighestRate rates = new HighestRate(first, List.of(first));
    while (rates.step(finalist -> verify(finalist.ratePerSecond()))) {
      assertTrue(tried.size() < 20, tried::toString);
    }
    return rates;
  }

  @Test
  void shouldRaiseTheRateWhileItIsHeld() throws Exception {
    HighestRate rates = from(30_000);
    assertEquals(Outcome.MET, rates.found().outcome());
    long rate = rates.found().finalist().ratePerSecond();
    assertTrue(rate > 45_000 && rate <= HELD, tried::toString);
    assertTrue(rates.unverifiedRate().orElseThrow() > HELD, tried::toString);
  }

  @Test
  void shouldNotEndWithARateThatIsNotHeldWhereALowerOneIs() throws Exception {
    HighestRate rates = from(80_000);
    assertEquals(Outcome.MET, rates.found().outcome());
    assertTrue(rates.found().finalist().ratePerSecond() <= HELD, tried::toString);
  }
}
