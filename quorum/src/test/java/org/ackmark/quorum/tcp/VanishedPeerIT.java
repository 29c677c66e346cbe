package org.ackmark.quorum.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.tcp.TextCodec.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes that say no goodbye, come back elsewhere, or are only slow. */
@Timeout(60)
class VanishedPeerIT {
  private static final NodeId ATHENS = new NodeId(0, "athens");
  private static final NodeId BYZANTIUM = new NodeId(1, "byzantium");
  private static final NodeId CYRENE = new NodeId(2, "cyrene");
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final TcpOptions LONG_TIMEOUT =
      TcpOptions.of("hellas").withSecret(Secret.of("correct horse battery staple"));
  private static final TcpOptions OPTIONS =
      LONG_TIMEOUT.withTimes(LONG_TIMEOUT.times().withSilence(Duration.ofMillis(200)));
  private static final Service ECHO = (_, request, replier) -> replier.reply(request);

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final BlockingQueue<String> incidents = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private TcpNetwork network(NodeId self, TcpOptions options) {
    TcpNetwork network =
        new TcpNetwork(
            self, options, List.of(new TextCodec()), (_, reason) -> incidents.add(reason));
    opened.add(network);
    return network;
  }

  private Relay relay(InetSocketAddress node) throws Exception {
    Relay relay = new Relay(node);
    opened.add(relay);
    return relay;
  }

  private static void await(boolean reachable, TcpNetwork network) throws InterruptedException {
    while (network.reachable(ATHENS) != reachable) {
      Thread.sleep(1);
    }
  }

  private static BlockingQueue<Message> ask(TcpNetwork network, NodeId self, String text) {
    BlockingQueue<Message> replies = new ArrayBlockingQueue<>(1);
    network.send(self, ATHENS, new Text(text), (_, reply) -> replies.add(reply));
    return replies;
  }

  /** Asks until it is answered: what a cut met is lost. */
  private static Message answered(TcpNetwork network, NodeId self) throws InterruptedException {
    Message reply = null;
    while (reply == null) {
      reply = ask(network, self, "hello").poll(1, TimeUnit.SECONDS);
    }
    return reply;
  }

  @Test
  void shouldTakeAPeerForGoneThatVanishesWithoutAWordAndFindItAgain() throws Exception {
    Relay cable = relay(network(ATHENS, OPTIONS).listen(ANY_PORT, (_, _) -> ECHO));
    TcpNetwork client = network(BYZANTIUM, OPTIONS);
    client.reach(ATHENS, cable.address());
    for (int i = 0; i < 2; i++) {
      await(true, client);
      assertEquals(new Text("hello"), answered(client, BYZANTIUM));
      cable.cut();
      await(false, client);
      cable.mend();
    }
  }

  /** What they are for shows {@link HeartbeatsTest}, with a clock of its own. */
  @Test
  void shouldSendHeartbeatsToANodeThatWaitsForThem() throws Exception {
    InetSocketAddress address = network(ATHENS, LONG_TIMEOUT).listen(ANY_PORT, (_, _) -> ECHO);
    Duration silence = Duration.ofMillis(80);
    try (RawPeer idle = RawPeer.member(address, LONG_TIMEOUT, silence, BYZANTIUM, ATHENS)) {
      for (int i = 0; i < 3; i++) {
        assertEquals(FrameKind.HEARTBEAT, idle.readAny().kind());
      }
    }
  }

  /** It takes the request, and its only thread is held for longer than it may be silent. */
  @Test
  void shouldHearTheAnswerOfAPeerThatWasOnlySlow() throws Exception {
    CountDownLatch disk = new CountDownLatch(1);
    Service slow =
        (_, request, replier) -> {
          try {
            disk.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          replier.reply(request);
        };
    InetSocketAddress address = network(ATHENS, OPTIONS).listen(ANY_PORT, (_, _) -> slow);
    TcpNetwork client = network(BYZANTIUM, OPTIONS);
    client.reach(ATHENS, address);
    await(true, client);
    BlockingQueue<Message> replies = ask(client, BYZANTIUM, "slowly");
    await(false, client);
    TimeUnit.MILLISECONDS.sleep(1_100); // by then it has tried to connect anew
    disk.countDown();
    assertEquals(new Text("slowly"), replies.take());
    await(true, client);
  }

  @Test
  void shouldGiveThePlacesOfVanishedCallersToTheNextOne() throws Exception {
    int places = 3;
    TcpOptions few = OPTIONS.withBounds(new TcpOptions.Bounds(1 << 20, 1 << 20, places));
    TcpNetwork node = network(ATHENS, few);
    InetSocketAddress address = node.listen(ANY_PORT, (_, _) -> ECHO);
    Relay cable = relay(address);
    for (int i = 0; i < places; i++) {
      TcpNetwork vanishing = network(CYRENE, few);
      vanishing.reach(ATHENS, cable.address());
      await(true, vanishing);
    }
    cable.cut();
    TcpNetwork next = network(BYZANTIUM, few);
    next.reach(ATHENS, address);
    await(true, next);
    assertEquals(new Text("hello"), answered(next, BYZANTIUM));
  }

  /** A pod that was moved: its name stays, and its address doesn't. */
  @Test
  void shouldFindANodeThatComesBackUnderAnotherAddress() throws Exception {
    HeldPort port = new HeldPort();
    opened.add(port);
    AtomicReference<InetSocketAddress> known = new AtomicReference<>(port.at("127.0.0.1"));
    TcpNetwork first = network(ATHENS, OPTIONS);
    first.listen(known.get(), (_, _) -> ECHO);
    TcpNetwork client = network(BYZANTIUM, OPTIONS);
    InetSocketAddress name =
        InetSocketAddress.createUnresolved("athens.invalid", known.get().getPort());
    client.reach(ATHENS, name, _ -> known.get().getAddress());
    await(true, client);
    first.close();
    await(false, client);
    known.set(port.at("127.0.0.2"));
    network(ATHENS, OPTIONS).listen(known.get(), (_, _) -> ECHO);
    await(true, client);
    assertEquals(new Text("hello"), answered(client, BYZANTIUM));
  }

  /** A new pod gets its name a little later. */
  @Test
  void shouldAskForANameUntilItIsKnown() throws Exception {
    InetSocketAddress address = network(ATHENS, OPTIONS).listen(ANY_PORT, (_, _) -> ECHO);
    BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    TcpNetwork client =
        new TcpNetwork(
            BYZANTIUM, OPTIONS, List.of(new TextCodec()), (_, reason) -> reported.add(reason));
    opened.add(client);
    AtomicInteger questions = new AtomicInteger();
    client.reach(
        ATHENS,
        InetSocketAddress.createUnresolved("athens.invalid", address.getPort()),
        host -> {
          if (questions.incrementAndGet() < 3) {
            throw new UnknownHostException(host);
          }
          return address.getAddress();
        });
    await(true, client);
    assertEquals(3, questions.get());
    assertEquals("could not resolve host name 'athens.invalid'", reported.take());
  }

  @Test
  void shouldReportABrokenConnectionOnceHoweverMuchWaitedForIt() throws Exception {
    TcpOptions trusting =
        LONG_TIMEOUT.withTimes(LONG_TIMEOUT.times().withSilence(Duration.ofHours(1)));
    Relay cable = relay(network(ATHENS, trusting).listen(ANY_PORT, (_, _) -> ECHO));
    BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    TcpNetwork client =
        new TcpNetwork(
            BYZANTIUM, trusting, List.of(new TextCodec()), (_, reason) -> reported.add(reason));
    opened.add(client);
    client.reach(ATHENS, cable.address());
    await(true, client);
    cable.cut();
    String text = "x".repeat(1 << 16);
    while (client.counters().dropped() == 0) { // more than the system and this node keep
      ask(client, BYZANTIUM, text);
    }
    CompletableFuture.runAsync(() -> {}, client.thread()).join(); // all that was sent waits there
    cable.reset();
    String first = reported.take();
    assertTrue(first.matches("connection lost: .*; frames not sent: [1-9][0-9]+"), first);
    await(false, client);
    assertEquals(List.of(), List.copyOf(reported));
  }
}
