package org.ackmark.quorum.register;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;

/**
 * Asks the replicas for their identities, gives out seats, spreads the roster and starts fills. It
 * repeats that while the coordinator is in use and something is left to do, so lost messages only
 * delay it. Thread-safe; never blocks.
 */
final class Survey {
  private static final long MAX_PAUSE_NS = 250_000_000;

  private static final long MAX_PATIENCE_NS = 2_000_000_000;
  private static final int PAUSES_IN_TIMEOUT = 8;

  private final CoordinatorContext means;
  private final Refill refill;
  private final long pauseNs;
  private final long patienceNs; // for silent replicas, while the others may be of the wrong set
  private final Map<NodeId, String> refusals = new ConcurrentHashMap<>();
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile long wantedUntilNs;

  Survey(CoordinatorContext means) {
    this.means = means;
    this.refill = new Refill(means);
    this.pauseNs =
        Math.clamp(means.options().timeout().toNanos() / PAUSES_IN_TIMEOUT, 1, MAX_PAUSE_NS);
    this.patienceNs = Math.min(means.options().timeout().toNanos() / 2, MAX_PATIENCE_NS);
  }

  /** Keeps the survey going for one timeout. */
  void wake() {
    wantedUntilNs = means.deadlineNs();
    if (!running.get() && running.compareAndSet(false, true)) {
      try {
        new Poll().ask();
      } catch (RuntimeException e) { // such as a node that has not joined its network yet
        running.set(false);
        throw e;
      }
    }
  }

  private boolean isWanted() {
    return !means.members().isSettled() && means.timer().nowNs() - wantedUntilNs < 0;
  }

  private void next() {
    running.set(false);
    if (isWanted() && running.compareAndSet(false, true)) {
      new Poll().ask();
    } else {
      means.members().forgetOver();
      means.members().update(Standings::forgetAnonymous);
    }
  }

  /** One question to all replicas. After a majority has answered, it waits a while for the rest. */
  private final class Poll {
    private final long deadlineNs = means.deadlineNs();
    private final Set<NodeId> heard = new TreeSet<>(); // guarded by this
    private final AtomicBoolean over = new AtomicBoolean();

    void ask() {
      List<NodeId> answered = heard();
      for (NodeId node : means.options().replicas()) {
        if (!answered.contains(node)) {
          send(node, Upkeep.DESCRIBE, () -> heard(node));
        }
      }
      means.timer().schedule(pauseNs, this::askAgain);
    }

    private void askAgain() {
      if (!over.get() && isWanted() && means.timer().nowNs() - deadlineNs < 0) {
        ask();
      } else {
        over.set(true);
        next();
      }
    }

    private synchronized List<NodeId> heard() {
      return List.copyOf(heard);
    }

    private void heard(NodeId node) {
      int count;
      synchronized (this) {
        count = heard.add(node) ? heard.size() : 0;
      }
      if (count == means.options().quorum().n()) {
        decide();
      } else if (count == means.members().ask(Standings::majority)) {
        boolean certain = means.members().ask(Standings::isCertain);
        means.timer().schedule(certain ? pauseNs : patienceNs, this::decide);
      } else if (count == 1) {
        means.timer().schedule(patienceNs, () -> means.members().update(Standings::stopWaiting));
      }
    }

    private void decide() {
      if (over.getAndSet(true)) {
        return;
      }
      List<NodeId> answered = heard();
      means
          .members()
          .update(known -> {
            known.stopWaiting();
            known.giveSeats(answered);
          });
      answered.forEach(Survey.this::enrol);
      refill.startWhatIsReady();
    }
  }

  private void enrol(NodeId node) {
    means
        .members()
        .ask(known -> known.enrolment(node).filter(_ -> !known.knowsRoster(node)))
        .ifPresent(request -> send(node, request, refill::startWhatIsReady));
  }

  private void send(NodeId node, Message request, Runnable afterAnswer) {
    means
        .network()
        .send(
            means.self(),
            node,
            request,
            (_, reply) -> {
              if (reply instanceof RegisterMessage.Refused(String reason)) {
                refusals.put(node, reason);
                return;
              }
              refusals.remove(node);
              Optional<Identity> identity =
                  reply instanceof Upkeep.Described(Identity its)
                      ? Optional.of(its)
                      : Optional.empty();
              means.members().update(known -> known.learn(node, identity));
              afterAnswer.run();
            });
  }

  /** What last kept the node from joining or being filled, in brackets; empty if nothing did. */
  String setback(NodeId node) {
    return Optional.ofNullable(refusals.get(node))
        .or(() -> refill.failure(node))
        .map(reason -> " (" + reason + ")")
        .orElse("");
  }

  void close() {
    refill.close();
  }
}
