package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadHelpTest {
  @ParameterizedTest
  @CsvSource({
    "--engine, ratis",
    "--fault, down",
    "--sync, forced",
    "--reads, default",
    "--hedging, 2ms",
    "--protocol, abd"
  })
  void shouldNotOfferAnOptionThatItRefuses(String option, String value) {
    assertFalse(Invocation.of("load", "--help").out().contains(option));
    assertTrue(Invocation.of("run", "--help").out().contains(option));
    Invocation refused = Invocation.of("load", "--dry-run", "--quorum", "3/2/2", option, value);
    assertEquals(2, refused.code(), refused.err());
    assertFalse(refused.err().contains("nknown option"), refused.err());
  }

  @Test
  void shouldNotRefuseAHiddenOptionThatFits() {
    Invocation dry = Invocation.of("load", "--dry-run", "--quorum", "3/2/2", "--protocol", "log");
    assertEquals(0, dry.code(), dry.err());
    assertTrue(Invocation.of("load", "--help").out().contains("--level"));
  }
}
