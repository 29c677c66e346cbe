package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.EchoMessage;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.tcp.TcpNetwork;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * Measures the network latency and bandwidth to a replica node by sending it {@link EchoMessage}s.
 * The measured round trip includes message framing, checksums, both kernels and the network itself.
 * It includes no handoff between threads, because each reply is handled in a callback. The calling
 * thread blocks during the measurement. Not thread-safe.
 *
 * @param node a node that is reachable from {@code self}
 * @param timeout how long it waits for the last replies
 */
public record NicProbe(TcpNetwork network, NodeId self, NodeId node, Duration timeout) {
  /** The method's name in results. */
  static final String METHOD = "network";

  /** Size of every answer: as long as an acknowledgement. */
  public static final int ANSWER_BYTES = 64;

  /** Size of a large group of records, which can saturate a connection. */
  public static final int STREAM_BYTES = 64 << 10;

  static final int STREAM_DEPTH = 16;

  static final int SMALL_BYTES = 64;

  /** Number of small requests in flight, as many clients would cause. */
  static final int SMALL_DEPTH = 64;

  private static final List<Integer> SIZES_BYTES =
      List.of(SMALL_BYTES, 1 << 10, 4 << 10, 16 << 10, STREAM_BYTES, 256 << 10, 1 << 20);
  private static final int WARM_UP_SHARE = 4; // the warm-up takes a quarter of a window
  private static final int FIRST_WARM_UPS = 3; // windows, for the compilers on both sides

  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Returns the probe of the link itself, which suits links of any speed and length. */
  LinkProbe link() {
    return new LinkProbe(network, self, node, timeout);
  }

  /** Starts a node on this machine, and measures each point for {@code windowNs}. */
  public static List<ProbePoint> overLoopback(Path directory, long windowNs)
      throws IOException, InterruptedException {
    try (RemoteNodes nodes = ReplicaStarter.started(2, directory, null, /* inThisJvm= */ false)) {
      nodes.ask(nodes.elsewhere().getFirst(), new ControlMessage.Count()); // waits until it answers
      return nodes.probe().run(windowNs);
    }
  }

  /**
   * Measures round trips for each size, then bandwidth and many small requests.
   *
   * @throws IOException if the node does not answer
   */
  List<ProbePoint> run(long windowNs) throws IOException, InterruptedException {
    exchange(STREAM_BYTES, 1, FIRST_WARM_UPS * windowNs);
    List<ProbePoint> points = new ArrayList<>();
    for (int sizeBytes : SIZES_BYTES) {
      points.add(point(sizeBytes, 1, windowNs));
    }
    points.add(point(STREAM_BYTES, STREAM_DEPTH, windowNs));
    points.add(point(SMALL_BYTES, SMALL_DEPTH, windowNs));
    return points;
  }

  /** Exchanges many small messages for this long, and waits for the last. */
  void warmUp(long durationNs) throws IOException, InterruptedException {
    exchange(SMALL_BYTES, SMALL_DEPTH, durationNs);
  }

  /** Measures requests of one size, with a fixed number in flight. */
  ProbePoint point(int sizeBytes, int depth, long windowNs)
      throws IOException, InterruptedException {
    exchange(sizeBytes, depth, windowNs / WARM_UP_SHARE);
    Exchange exchange = exchange(sizeBytes, depth, windowNs);
    double perSecond = 1e9 * exchange.times.count() / (exchange.lastNs - exchange.startNs);
    return ProbePoint.measured(METHOD, sizeBytes, depth, perSecond, exchange.times.latency(), null);
  }

  private Exchange exchange(int sizeBytes, int depth, long windowNs)
      throws IOException, InterruptedException {
    Exchange exchange = new Exchange(sizeBytes, depth, windowNs);
    for (int i = 0; i < depth; i++) {
      exchange.send();
    }
    if (!exchange.outstanding.await(windowNs + timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new IOException("node=" + node + " does not answer");
    }
    return exchange;
  }

  /**
   * Keeps a number of requests in flight for some time. Each reply sends the next request on the
   * network thread, so that no other thread has to wake up.
   */
  private final class Exchange {
    private final RandomBytes payloads; // guarded by this
    private final CountDownLatch outstanding;
    private final long windowNs;
    private final LatencyHistogram times = new LatencyHistogram(); // the network thread fills it
    private final long startNs = System.nanoTime();
    private long lastNs; // written by the network thread

    Exchange(int sizeBytes, int depth, long windowNs) {
      this.payloads = new RandomBytes(sizeBytes);
      this.outstanding = new CountDownLatch(depth);
      this.windowNs = windowNs;
    }

    // The first replies arrive while the caller still sends.
    private synchronized EchoMessage nextRequest() {
      return new EchoMessage.Ask(payloads.next().slice(), ANSWER_BYTES);
    }

    void send() {
      EchoMessage request = nextRequest();
      long sentNs = System.nanoTime();
      network.send(self, node, request, (_, _) -> replied(sentNs));
    }

    private void replied(long sentNs) {
      lastNs = System.nanoTime();
      times.record(lastNs - sentNs);
      if (lastNs - startNs < windowNs) {
        send();
      } else {
        outstanding.countDown();
      }
    }
  }
}
