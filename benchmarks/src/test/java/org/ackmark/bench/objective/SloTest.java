package org.ackmark.bench.objective;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SloTest {
  private static final Latency RESPONSE =
      new Latency(500_000L, 1_000_000L, 1_500_000L, 2_000_000L, 9_000_000L, 50_000_000L, null);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p99<2ms          | false",
        "p90<1ms          | false",
        "p90<=1ms         | true",
        "p95<1500us       | false",
        "P95 < 1501 us    | true",
        "p99<=2ms         | true",
        "p99<2001us       | true",
        "p50<1ms,p99<3ms  | true",
        "p50<1ms,p99<1ms  | false",
        "p99.9 < 10ms     | true",
        "max<50ms         | false",
        "max <= 50 ms, p50 < 501us | true",
      })
  void shouldHoldOnlyIfEveryBoundHolds(String text, boolean met) {
    assertEquals(met ? Outcome.MET : Outcome.NOT_MET, SloParser.parse(text).outcome(RESPONSE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p98<2ms     | has unsupported statistic 'p98'; only p50, p90, p95, p99, p99.9, max are"
            + " supported",
        "mxa<2ms     | did you mean 'max'?",
        "mean<2ms    | valid values: p50, p90, p95, p99, p99.9, max",
        "p99         | must be a comma-separated list of limits such as p99<2ms",
        "p99>2ms     | must be a comma-separated list of limits such as p99<2ms",
        "p99<2       | invalid p99 limit: the value needs a unit",
        "p99<2mss    | unknown unit 'mss'; did you mean 'ms'?",
        "p99<0ms     | must not be 0",
        "p99<-1ms    | must not be negative",
        "p99<2ms,    | must be a comma-separated list of limits such as",
        "<2ms        | has unsupported statistic ''",
      })
  void shouldSayWhatIsWrong(String text, String sentence) {
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> SloParser.parse(text.strip()));
    assertTrue(e.getMessage().contains(sentence), e.getMessage());
  }

  @Test
  void shouldNotHoldWhereTooFewValuesWereTaken() {
    Latency few = new Latency(500_000L, null, null, 600_000L, "30 values");
    assertEquals(Outcome.INCONCLUSIVE, SloParser.parse("p99<1h").outcome(few));
    assertEquals(Outcome.MET, SloParser.parse("max<1h").outcome(few));
  }

  @Test
  void shouldFailATailBoundIfTheMedianExceedsIt() {
    Latency few = new Latency(3_000_000L, null, null, 9_000_000L, "p99 needs 1,000");
    assertEquals(Outcome.NOT_MET, SloParser.parse("p99.9<2ms").outcome(few));
    assertEquals(Outcome.INCONCLUSIVE, SloParser.parse("p99.9<4ms").outcome(few));
    assertEquals(Outcome.NOT_MET, SloParser.parse("p99.9<4ms,max<1ms").outcome(few));
  }

  @Test
  void shouldNotSayYesToAP95ThatAnOlderRunDidNotStore() {
    Latency older = new Latency(500_000L, 2_000_000L, 9_000_000L, 50_000_000L, null);
    assertEquals(Outcome.INCONCLUSIVE, SloParser.parse("p95<1h").outcome(older));
    assertEquals(Outcome.INCONCLUSIVE, SloParser.parse("p90<1ms").outcome(older));
    assertEquals(Outcome.NOT_MET, SloParser.parse("p95<400us").outcome(older));
  }

  @Test
  void shouldReturnTheMinimumSampleSize() {
    assertEquals(200, SloParser.parse("p90<1s,p95<1s").minCount());
    assertEquals(1_000, SloParser.parse("p50<1s,p99<1s").minCount());
    assertEquals(10_000, SloParser.parse("p99.9<1s,p99<1s").minCount());
  }

  @Test
  void shouldReadAsItWasWritten() {
    assertEquals("p99<2ms,max<=1s", SloParser.parse(" p99 < 2000us , max<=1000ms").toString());
  }
}
