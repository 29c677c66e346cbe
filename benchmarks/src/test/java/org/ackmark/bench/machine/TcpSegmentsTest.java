package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpSegmentsTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"1100, 20, 1.0", "200, 12, ", "100100, 20, "})
  void shouldTellALossyLinkFromAStrayRetransmission(long sent, long again, Double percent)
      throws IOException {
    KernelFiles files =
        CannedTree.lay(
            "proc/net/snmp\n| Tcp: InSegs OutSegs RetransSegs\n| Tcp: 5 " + sent + " " + again,
            root);
    assertEquals(
        Optional.ofNullable(percent),
        TcpSegments.read(files).orElseThrow().lostPercentSince(new TcpSegments(100, 10)));
  }
}
