package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class WriteCapsTest {
  private static final List<String> LINES =
      List.of("8:0 riops=10 wiops=500", "8:0 wiops=300 wbps=1048576", "8:16 wiops=1");

  @Test
  void shouldTakeTheTightestWriteCapsOfTheOwnDevice() {
    assertEquals(new WriteCaps(300L, 1_048_576L), WriteCaps.parse(LINES, List.of("8:1", "8:0")));
    assertEquals(new WriteCaps(null, null), WriteCaps.parse(LINES, List.of("8:1")));
  }
}
