package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ackmark.bench.replicas.node.EchoCodec;
import org.ackmark.bench.replicas.node.EchoMessage;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.quorum.tcp.TcpNetwork;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.results.model.ProbePoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300) // starts a process
class NicProbeIT {
  private static final long WINDOW_NS = 5_000_000;

  @Test
  void shouldMeasureRoundTripsToAnotherProcess(@TempDir Path directory) throws Exception {
    List<ProbePoint> points = NicProbe.overLoopback(directory, WINDOW_NS);
    assertEquals(9, points.size());
    for (ProbePoint point : points) {
      assertEquals(NicProbe.METHOD, point.method());
      assertTrue(point.opsPerSecond() > 0 && point.latency().maxNs() > 0, point::toString);
    }
  }

  /** A node whose service answers nothing. */
  @Test
  void shouldGiveUpANodeThatDoesNotAnswer() throws Exception {
    NodeId mute = new NodeId(0, "mute");
    NodeId self = new NodeId(1, "probe");
    TcpOptions options = TcpOptions.of("hellas");
    try (TcpNetwork there = new TcpNetwork(mute, options, List.of(new EchoCodec()), (_, _) -> {});
        TcpNetwork here = new TcpNetwork(self, options, List.of(new EchoCodec()), (_, _) -> {})) {
      InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      here.reach(mute, there.listen(anyPort, (_, _) -> (_, _, _) -> {}));
      NicProbe probe = new NicProbe(here, self, mute, Duration.ofMillis(1));
      IOException e = assertThrows(IOException.class, () -> probe.point(1, 1, 1));
      assertEquals("node=mute does not answer", e.getMessage());
      assertThrows(IOException.class, () -> probe.link().roundTrip());
    }
  }

  @Test
  void shouldDecodeARequestAndRejectAnOversizedAnswer() throws Exception {
    EchoCodec codec = new EchoCodec();
    ByteBuffer bytes = ByteBuffer.allocate(1 + 4 + 4 + 3);
    EchoMessage.Ask ask = new EchoMessage.Ask(ByteBuffer.wrap(new byte[] {1, 2, 3}), 64);
    codec.write(ask, WireOut.to(bytes));
    assertEquals(ask, codec.read(new WireIn(bytes.flip())));
    bytes.rewind().putInt(1, EchoMessage.MAX_BYTES + 1);
    assertThrows(BadMessageException.class, () -> codec.read(new WireIn(bytes)));
  }
}
