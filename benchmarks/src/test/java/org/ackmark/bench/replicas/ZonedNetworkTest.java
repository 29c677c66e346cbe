package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.replicas.node.EchoMessage;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Layout.Seat;
import org.ackmark.bench.replicas.spec.Route;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.junit.jupiter.api.Test;

class ZonedNetworkTest {
  private static final long MS = 1_000_000;
  private static final int MAX_BYTES = 2 << 20;

  private final List<Long> dueNs = new ArrayList<>();
  private final List<Integer> reached = new ArrayList<>();
  private long nowNs;

  /** Followers 1 and 2 are in zone b, and follower 3 is in zone c. */
  private ZonedNetwork network(Route route, Integer down) {
    List<Seat> seats =
        List.of(new Seat(0, null), new Seat(1, route), new Seat(1, route), new Seat(2, route));
    Network plain =
        new Network() {
          @Override
          public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
            reached.add(to.number());
          }

          @Override
          public int mostPayloadBytes() {
            return MAX_BYTES;
          }
        };
    ZonedNetwork.Delays delays =
        new ZonedNetwork.Delays() {
          @Override
          public long nowNs() {
            return nowNs;
          }

          @Override
          public void at(long atNs, Runnable task) {
            dueNs.add(atNs);
            task.run();
          }
        };
    return new ZonedNetwork(
        plain, new Layout(List.of("a", "b", "c"), seats, down, true, List.of()), delays, 1);
  }

  private static void send(Network network, int to, int bytes) {
    network.send(
        Names.node(0),
        Names.node(to),
        new EchoMessage.Ask(ByteBuffer.allocate(bytes), 0),
        (_, _) -> {});
  }

  @Test
  void jitterDoesNotReorderMessages() {
    ZonedNetwork network = network(new Route(2 * MS, MS, 0), null);
    for (nowNs = 0; nowNs < 10 * MS; nowNs += 10_000) {
      send(network, 1, 0);
    }
    assertEquals(dueNs.stream().sorted().toList(), dueNs);
  }

  @Test
  void jitterDoesNotShiftTheRoundTripOfLoneMessages() {
    ZonedNetwork network = network(new Route(2 * MS, MS, 0), null);
    LongSummaryStatistics times = new LongSummaryStatistics();
    for (nowNs = 0; times.getCount() < 2_000; nowNs += 10 * MS) {
      send(network, 1, 0);
      times.accept(dueNs.getLast() - nowNs);
    }
    assertEquals(2e6, times.getAverage(), 5e4);
    assertEquals(1.01e6, (double) times.getMin(), 1e4);
    assertEquals(2.99e6, (double) times.getMax(), 1e4);
  }

  @Test
  void bytesQueueOnTheRouteOfTheirZoneOnly() {
    ZonedNetwork network = network(new Route(2 * MS, 0, 100_000_000), null);
    List.of(1, 2, 3).forEach(to -> send(network, to, 1_000_000));
    nowNs = 100 * MS; // an idle route has saved up nothing
    send(network, 1, 1_000_000);
    assertEquals(List.of(12L, 22L, 12L, 112L), dueNs.stream().map(ns -> ns / MS).toList());
  }

  @Test
  void zoneGetsMessagesOnlyUntilItIsCutOff() {
    ZonedNetwork network = network(new Route(MS, 0, 0), 1);
    send(network, 1, 0);
    network.cutOff();
    List.of(0, 1, 2, 3).forEach(to -> send(network, to, 0));
    assertEquals(List.of(1, 0, 3), reached);
  }

  @Test
  void senderLearnsOfAMessageThatIsTooLarge() {
    ZonedNetwork network = network(new Route(MS, 0, 0), null);
    assertThrows(MessageTooLargeException.class, () -> send(network, 1, MAX_BYTES + 1));
  }

  @Test
  void laterTaskDoesNotHoldUpEarlierOnesNorDoTheyRunAtOnce() throws InterruptedException {
    BlockingQueue<Integer> ran = new LinkedBlockingQueue<>();
    try (DelayLine line = new DelayLine()) {
      line.at(TimeUnit.HOURS.toNanos(1), () -> ran.add(-1));
      long atNs = line.nowNs() + 20 * MS;
      List.of(0, 1, 2, 3).forEach(number -> line.at(atNs, () -> ran.add(number)));
      for (int number = 0; number < 4; number++) {
        assertEquals(number, ran.poll(1, TimeUnit.MINUTES));
        assertTrue(line.nowNs() > atNs - MS);
      }
    }
  }
}
