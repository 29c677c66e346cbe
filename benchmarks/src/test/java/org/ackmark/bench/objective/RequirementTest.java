package org.ackmark.bench.objective;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p99<2ms,lose nothing                | p99<2ms,lose nothing,survive power",
        "lose 10ms, p99 < 2ms , max<=1s      | p99<2ms,max<=1s,lose 10ms,survive power",
        "20k/s,Survive Process               | 20000/s,lose nothing,survive process",
        "rate 5/s,lose 1 MiB,survive kernel  | 5/s,lose 1MiB,survive kernel",
        "p50<1ms,lose 0                      | p50<1ms,lose nothing,survive power",
        "P99 < 10 ms, 20k/sec, Lose None, survive OS | p99<10ms,20000/s,lose nothing,survive"
            + " kernel",
        "lose 0,20k/s | 20000/s,lose nothing,survive power",
      })
  void shouldReadItsPartsInAnyOrder(String text, String normal) {
    assertEquals(normal, Requirement.parse(text).toString());
    assertEquals(Requirement.parse(text), Requirement.parse(normal));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p99<2           | needs a unit (ns, us, ms, s, min, h) and '2' has none; did you mean"
            + " 'p99<2ms'?",
        "p98<2ms         | has unsupported statistic 'p98'; only p50, p90, p95, p99, p99.9, max are"
            + " supported",
        "p99<2ms,20,000/s | did you mean '20/s' or '20000/s'?",
        "lose 1.000B     | did you mean '1B' or '1000B'?",
        "lose 1ms,lose 5ms | has both 'lose 1ms' and 'lose 5ms'; specify only one",
        "p99=2ms         | did you mean 'p99<2ms'?",
        "p99 > -2        | did you mean 'p99<2ms'?",
        "p99 2ms         | did you mean 'p99<2ms'?",
        "2ms             | did you mean 'p99<2ms'?",
        "-5k/s           | must not be negative, but is -5k/s; did you mean '5k/s'?",
        "rate 20k        | did you mean '20k/s'?",
        "rate 200        | needs a unit (/s, k/s, M/s) and '200' has none; did you mean '200/s'?",
        "rate 0/s        | must be from 1/s to 100M/s, but is 0/s",
        "lose much       | must be 'nothing', a time such as 10ms or a size such as 1MiB, not"
            + " 'much'",
        "lose -1ms       | must be 'nothing', a time such as 10ms or a size such as 1MiB, not"
            + " '-1ms'",
        "survive fire    | has 'survive fire', which can't be 'fire'; valid values: process,"
            + " kernel, power",
        "survive pwoer   | can't be 'pwoer'; did you mean 'power'?",
      })
  void shouldAnswerWhatIsWrongWithTheNearestValidForm(String text, String sentence) {
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> Requirement.parse(text));
    assertTrue(e.getMessage().endsWith(sentence), e.getMessage());
  }

  @Test
  void shouldCompareThePromiseForTheNamedCrash() {
    WalOptions lag20 = WalOptions.of(Variant.ASYNC); // 20 ms, 4 MiB
    assertFalse(Requirement.parse("lose nothing").isPromisedBy(lag20));
    assertTrue(Requirement.parse("lose nothing,survive process").isPromisedBy(lag20));
    assertTrue(Requirement.parse("lose 20ms").isPromisedBy(lag20));
    assertFalse(Requirement.parse("lose 19ms").isPromisedBy(lag20));
    assertTrue(Requirement.parse("lose 4MiB,survive kernel").isPromisedBy(lag20));
    assertFalse(Requirement.parse("lose 3MiB").isPromisedBy(lag20));
  }

  @Test
  void shouldNotTakeASettingWithoutABoundForOneThatLosesLittle() {
    assertFalse(Requirement.parse("lose 24h").isPromisedBy(WalOptions.of(Variant.BUFFERED)));
    assertFalse(
        Requirement.parse("lose 24h,survive process").isPromisedBy(WalOptions.of(Variant.MEMORY)));
    assertTrue(Requirement.parse("lose nothing").isPromisedBy(WalOptions.of(Variant.GROUP)));
  }
}
