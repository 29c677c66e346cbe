package org.ackmark.bench.replicas;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.machine.ThreadTime;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.EchoMessage;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.tcp.TcpNetwork;
import org.ackmark.results.judge.crash.Spread;

/**
 * Measures the link to a node: the round trip of a small message while it is idle, as ping does,
 * and the bandwidth of one connection, as iperf3 does. Each measurement blocks the caller, for a
 * bounded time on any link. Not thread-safe.
 *
 * @param timeout how long it waits for an answer of the node, which must be reachable
 */
record LinkProbe(TcpNetwork network, NodeId self, NodeId node, Duration timeout) {
  private static final long WARM_UP_NS = 300_000_000;

  /**
   * Each pause lasts as long as the link needs for this many bytes. It lets a shaper refill its
   * bucket, so that a narrow link does not look like a long one.
   */
  private static final long PAUSE_BYTES = 400;

  private static final long MAX_PAUSE_NS = 3_000_000;

  private static final int ROUND_TRIPS = 7;
  private static final long FIRST_ROUNDS_NS = 200_000_000;
  private static final long ROUNDS_NS = 750_000_000;

  private static final int STREAM_SLICES = 12;
  private static final long MAX_STREAM_NS = 6_000_000_000L;
  private static final long DRAIN_NS = 1_500_000_000;
  private static final int MESSAGES_IN_FLIGHT = 16;

  /** A thread that has work for this share of the time holds the stream back. */
  private static final double BUSY_SHARE = 0.8;

  /** The median round trip, and how much longer the 99th percentile is. */
  record RoundTrip(long medianNs, long jitterNs) {}

  /** The payload that arrives, and whether the link may carry more. */
  record Bandwidth(long bytesPerSecond, boolean atLeast) {}

  /**
   * Times single small messages, after many of them have warmed up both JVMs. Returns the median of
   * the best round, because in the others the JIT compilers may have held the CPUs.
   *
   * @throws IOException if the node does not answer
   */
  RoundTrip roundTrip(Bandwidth known) throws IOException, InterruptedException {
    long pauseNs = PAUSE_BYTES * 1_000_000_000 / known.bytesPerSecond;
    return roundTrip(Math.min(MAX_PAUSE_NS, pauseNs), ROUNDS_NS);
  }

  /** Returns a quick estimate for a link of unknown bandwidth, which a cold JVM may inflate. */
  RoundTrip roundTrip() throws IOException, InterruptedException {
    return roundTrip(MAX_PAUSE_NS, FIRST_ROUNDS_NS);
  }

  private RoundTrip roundTrip(long pauseNs, long durationNs)
      throws IOException, InterruptedException {
    new NicProbe(network, self, node, timeout).warmUp(WARM_UP_NS);
    RandomBytes payloads = new RandomBytes(NicProbe.SMALL_BYTES);
    LongStream.Builder all = LongStream.builder();
    long medianNs = Long.MAX_VALUE;
    long startNs = System.nanoTime();
    do {
      long[] round = new long[ROUND_TRIPS];
      for (int trip = 0; trip < ROUND_TRIPS; trip++) {
        Thread.sleep(Duration.ofNanos(pauseNs));
        round[trip] = tripNs(new EchoMessage.Ask(payloads.next().slice(), NicProbe.ANSWER_BYTES));
        all.add(round[trip]);
      }
      medianNs = Math.min(medianNs, Spread.of(round).p50());
    } while (System.nanoTime() - startNs < durationNs);
    return new RoundTrip(medianNs, Spread.of(all.build().toArray()).p99() - medianNs);
  }

  /** Reads both times on the network thread, so that waking another thread does not count. */
  private long tripNs(EchoMessage request) throws NodeException, InterruptedException {
    BlockingQueue<Long> time = new LinkedBlockingQueue<>();
    network
        .thread()
        .execute(() -> {
          long sentNs = System.nanoTime();
          network.send(self, node, request, (_, _) -> time.add(System.nanoTime() - sentNs));
        });
    Long ns = time.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
    if (ns == null) {
      throw noAnswer();
    }
    return ns;
  }

  /**
   * Streams bytes to the node until their rate is steady. Some may still be on their way when this
   * returns, so close the connection afterwards.
   *
   * @throws IOException if the node does not answer
   */
  Bandwidth bandwidth(long roundTripNs) throws IOException, InterruptedException {
    return bandwidth(roundTripNs, List.of(node));
  }

  /** Like {@link #bandwidth(long)}, for the sum of several nodes, among which is this link's. */
  Bandwidth bandwidth(long roundTripNs, List<NodeId> nodes)
      throws IOException, InterruptedException {
    Stream stream = new Stream(roundTripNs, nodes);
    network.thread().execute(stream::fill);
    var _ = stream.measured.await(stream.limitNs, TimeUnit.NANOSECONDS);
    Bandwidth bandwidth = stream.stop();
    var _ = stream.drained.await(DRAIN_NS, TimeUnit.NANOSECONDS);
    if (bandwidth.bytesPerSecond() == 0) {
      throw noAnswer();
    }
    return bandwidth;
  }

  private NodeException noAnswer() {
    return new NodeException(
        "node %s stopped answering while its link was measured; check the host and the network"
            .formatted(node));
  }

  /** Keeps the link full: each reply sends the next messages, on the network thread. */
  private final class Stream {
    private final CountDownLatch measured = new CountDownLatch(1);
    private final CountDownLatch drained = new CountDownLatch(1);
    private final long limitNs;

    // The rest is guarded by this.
    private final RandomBytes payloads = new RandomBytes(NicProbe.STREAM_BYTES);
    private final StreamRate rate;
    private final List<ThreadTime> here = new ArrayList<>(); // at the end of each slice
    private final List<ThreadTime> there = new ArrayList<>();
    private final Map<NodeId, Long> inFlightTo = new HashMap<>();
    private long inFlightBytes;
    private Bandwidth result; // null until stopped

    Stream(long roundTripNs, List<NodeId> nodes) {
      nodes.forEach(each -> inFlightTo.put(each, 0L));
      rate = new StreamRate(System.nanoTime(), roundTripNs);
      // Half a slice more, because each ends only with the next reply.
      limitNs = Math.min(MAX_STREAM_NS, STREAM_SLICES * rate.sliceNs() + rate.sliceNs() / 2);
    }

    synchronized void fill() {
      while (result == null && inFlightBytes < rate.windowBytes()) {
        int bytes = (int) Math.min(NicProbe.STREAM_BYTES, rate.windowBytes() / MESSAGES_IN_FLIGHT);
        NodeId to = Collections.min(inFlightTo.keySet(), Comparator.comparing(inFlightTo::get));
        inFlightTo.merge(to, (long) bytes, Long::sum);
        inFlightBytes += bytes;
        EchoMessage request = new EchoMessage.Ask(payloads.next().slice().limit(bytes), 0);
        network.send(self, to, request, (_, _) -> acknowledged(to, bytes));
      }
    }

    private synchronized void acknowledged(NodeId by, int bytes) {
      inFlightTo.merge(by, (long) -bytes, Long::sum);
      inFlightBytes -= bytes;
      if (result == null && rate.acknowledged(System.nanoTime(), bytes)) {
        endSlice();
      }
      fill();
      if (inFlightBytes == 0) {
        drained.countDown();
      }
    }

    private void endSlice() {
      here.add(ThreadTime.ofThisThread());
      if (rate.isSteady() || (rate.isComplete() && !rate.isRising() && isLimitedByCpu())) {
        stop();
      } else {
        network.send(
            self,
            node,
            new ControlMessage.TimeNetwork(),
            (_, reply) -> timed(ControlMessage.of(reply)));
      }
    }

    private synchronized void timed(ControlMessage reply) {
      if (reply instanceof ControlMessage.NetworkTimed timed) {
        there.add(timed.time());
      }
    }

    /** If both ends share one CPU, they take turns, and neither has work all the time. */
    private boolean isLimitedByCpu() {
      double own = busyShare(here);
      double other = busyShare(there);
      return Math.max(own, other) >= BUSY_SHARE || own + other >= 1;
    }

    private static double busyShare(List<ThreadTime> times) {
      return times.isEmpty()
          ? 0
          : times
              .getLast()
              .busyShareSince(times.get(Math.max(0, times.size() - 1 - StreamRate.SLICES)));
    }

    synchronized Bandwidth stop() {
      if (result == null) {
        result = new Bandwidth(rate.bytesPerSecond(), rate.mayRise() || isLimitedByCpu());
        measured.countDown();
      }
      return result;
    }
  }
}
