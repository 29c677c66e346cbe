package org.ackmark.quorum.register;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;

/**
 * Sends a coordinator's requests to the replicas that count. Each request names the identity that
 * the coordinator expects, and a replica that has another one answers with that instead. A request
 * to a replica that does not count waits, up to the timeout, while a {@link Survey} admits or fills
 * that replica. Thread-safe; never blocks.
 *
 * <p>An answer must not count if its directory is lost before the quorum is complete, because the
 * replacement may have been filled before the others had the write. So each answer carries the
 * number of losses that were known, and a {@link Round} drops those that are out of date. These are
 * the crash-consistent quorums of Michael, Ports, Sharma and Szekeres, DISC 2017.
 */
final class Members {
  /** The most requests that wait for one replica while operations complete without it. */
  private static final int MAX_WAITING = 10_000;

  /** Receives replies. */
  @FunctionalInterface
  interface Listener {
    /** {@code losses} is the value of {@link Members#losses} when the request was sent. */
    void replied(Message reply, long losses);
  }

  private record Request(NodeId to, Message message, Listener listener, long sinceNs) {}

  /** What senders read without a lock. An anonymous replica has an empty stamp. */
  private record View(
      Map<NodeId, Optional<Long>> stamps, Map<NodeId, Long> lostAt, long losses, boolean settled) {}

  private final NodeId self;
  private final RegisterOptions options;
  private final Network network;
  private final Timer timer;
  private final Standings standings; // guarded by this, like the next field
  private final Map<NodeId, Deque<Request>> waiting = new TreeMap<>();
  private final Survey survey;
  private volatile View view = new View(Map.of(), Map.of(), 0, false);

  Members(NodeId self, RegisterOptions options, Network network, Timer timer) {
    this.self = self;
    this.options = options;
    this.network = network;
    this.timer = timer;
    this.standings = new Standings(options);
    options.replicas().forEach(replica -> waiting.put(replica, new ArrayDeque<>()));
    this.survey = new Survey(new CoordinatorContext(self, options, network, timer, this));
  }

  /**
   * Sends a request, now or when the replica counts.
   *
   * @throws MessageTooLargeException when the network can't carry it now
   */
  void send(NodeId to, Message message, Listener listener) {
    send(new Request(to, message, listener, timer.nowNs()));
  }

  private void send(Request request) {
    View now = view;
    if (now.stamps.containsKey(request.to)) {
      transmit(request, now);
    } else if (!park(request)) {
      send(request);
    }
    if (!now.settled) {
      survey.wake();
    }
  }

  /** Returns false if the replica counts by now. */
  private synchronized boolean park(Request request) {
    if (view.stamps.containsKey(request.to)) {
      return false;
    }
    Deque<Request> queue = waiting.get(request.to);
    boolean spare = view.stamps.size() >= Math.max(options.quorum().r(), options.quorum().w());
    while (!queue.isEmpty() && ((spare && queue.size() >= MAX_WAITING) || isOver(queue.peek()))) {
      queue.remove();
    }
    queue.add(request);
    return true;
  }

  private boolean isOver(Request request) {
    return timer.nowNs() - request.sinceNs >= options.timeout().toNanos();
  }

  private void transmit(Request request, View now) {
    Message message =
        now.stamps
            .get(request.to)
            .<Message>map(stamp ->
                new RegisterMessage.Addressed(stamp, options.quorum().level(), request.message))
            .orElse(request.message);
    long losses = now.losses;
    network.send(
        self,
        request.to,
        message,
        (_, reply) -> {
          if (reply instanceof Upkeep.Described(Identity identity)) {
            update(known -> known.learn(request.to, Optional.of(identity)));
            resend(request);
          } else {
            request.listener.replied(reply, losses);
          }
        });
  }

  private void resend(Request request) {
    try {
      if (!isOver(request)) {
        send(request);
      }
    } catch (MessageTooLargeException e) {
      request.listener.replied(new TooLarge(e), losses());
    }
  }

  /** In place of a reply, if a request that had to wait turns out to be too large. */
  record TooLarge(MessageTooLargeException failure) implements Message {}

  /** Reads what is known. */
  synchronized <T> T ask(Function<Standings, T> question) {
    return question.apply(standings);
  }

  /** Changes what is known, and sends the requests that no longer have to wait. */
  void update(Consumer<Standings> change) {
    List<Request> released = new ArrayList<>();
    synchronized (this) {
      Roster before = standings.roster();
      change.accept(standings);
      view = viewAfter(before);
      waiting.forEach((node, queue) -> {
        if (view.stamps.containsKey(node)) {
          released.addAll(queue);
          queue.clear();
        }
      });
    }
    released.forEach(this::resend);
  }

  private View viewAfter(Roster before) {
    Map<NodeId, Optional<Long>> stamps = new HashMap<>();
    Map<NodeId, Long> lostAt = new HashMap<>(view.lostAt);
    long losses = view.losses;
    for (NodeId node : options.replicas()) {
      if (standings.counts(node)) {
        stamps.put(node, standings.identity(node).map(Identity::stamp));
      }
      int number = node.number();
      if (before.generation(number) > 0
          && !before.seat(number).equals(standings.roster().seat(number))) {
        lostAt.put(node, ++losses);
      }
    }
    return new View(stamps, lostAt, losses, standings.isSettled());
  }

  /** Whether every replica counts and knows the roster. */
  boolean isSettled() {
    return view.settled;
  }

  /** How often this coordinator has learned that a directory has lost its seat. */
  long losses() {
    return view.losses;
  }

  boolean isLostSince(NodeId node, long losses) {
    View now = view;
    return now.losses > losses && now.lostAt.getOrDefault(node, 0L) > losses;
  }

  /** The replicas that do not count, each with the reason. */
  Map<NodeId, String> problems() {
    Map<NodeId, String> problems = new TreeMap<>();
    for (NodeId node : options.replicas()) {
      ask(known -> known.problem(node))
          .ifPresent(problem -> problems.put(node, problem + survey.setback(node)));
    }
    return problems;
  }

  /** Drops the requests whose operations have ended. */
  synchronized void forgetOver() {
    waiting.values().forEach(queue -> queue.removeIf(this::isOver));
  }

  /** Stops filling replicas. */
  void close() {
    survey.close();
  }
}
