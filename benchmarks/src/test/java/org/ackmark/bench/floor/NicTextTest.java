package org.ackmark.bench.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.bench.replicas.NicProbe;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class NicTextTest {
  @Test
  void shouldConcludeOneRoundTripAndOneBandwidth() {
    List<ProbePoint> points =
        List.of(point(64, 1), point(NicProbe.STREAM_BYTES, 1), point(NicProbe.STREAM_BYTES, 16));
    String text = NicText.render("loopback", points, TableStyle.plain());
    assertTrue(text.contains("network (loopback)"), text);
    assertTrue(text.contains("64 KiB, 16 at once"), text);
    assertEquals(1, text.lines().filter(line -> line.startsWith("round-trip time T")).count());
    assertEquals(1, text.lines().filter(line -> line.startsWith("bandwidth of one")).count());
    assertTrue(text.lines().allMatch(line -> line.length() <= 100), text);
  }

  private static ProbePoint point(int sizeBytes, int depth) {
    Latency latency = new Latency(50_000L, 90_000L, 200_000L, 1_000_000L, null);
    return ProbePoint.measured("network", sizeBytes, depth, 16_000, latency, null);
  }
}
