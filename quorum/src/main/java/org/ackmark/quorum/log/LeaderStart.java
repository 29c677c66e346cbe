package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer.Pending;
import org.ackmark.wal.Level;

/**
 * Runs the start-up protocol of a new leader. As in Paxos, the leader chooses a new term and asks
 * the replicas to promise to reject lower terms. It selects the most up-to-date log among the
 * replies, and updates its own log to match. It then waits until the logs of a write quorum of
 * replicas match its own log. If a replica already has a higher term, the leader retries with a
 * still higher term. Single use. Thread-safe; runs on the threads that deliver the replies.
 */
final class LeaderStart {
  /** The number of requests without a reply after which another replica's history is chosen. */
  private static final int MAX_UNANSWERED_REQUESTS = 5;

  private final LogCluster cluster;
  private final Replica own;
  private final Rules rules;
  private final Optional<Cut> cut;
  private final Leadership.Events events;
  private final Steps<Leadership> steps = new Steps<>();
  private volatile Leadership leadership; // null until the local copy has adopted the term

  // used within steps, like all fields below
  private final Map<NodeId, Promise> promises = new TreeMap<>();
  private int attempt;
  private Term term;
  private NodeId best; // has the best history; null until enough have promised
  private History history;
  private LogRequest question; // sent to the holder of the best history; null when none is open
  private int questions; // how often it was sent
  private Pending nextTick = () -> {};
  private Pending deadline = () -> {};

  /** {@code cut}, if present, gives the LSN after which the log is truncated. */
  LeaderStart(
      LogCluster cluster, Replica own, Rules rules, Optional<Cut> cut, Leadership.Events events) {
    this.cluster = cluster;
    this.own = own;
    this.rules = rules;
    this.cut = cut;
    this.events = events;
  }

  /** The result is a leader that W replicas follow, or the reason why there is none. */
  CompletableFuture<Leadership> begin() {
    CompletionStage<Leadership> outcome = steps.outcome();
    outcome.whenComplete((_, failure) -> ended(failure));
    steps.take(() -> {
      deadline = cluster.timer().schedule(cluster.options().timeout().toNanos(), this::giveUp);
      attempt(own.promised());
      tickLater();
    });
    return steps.outcome();
  }

  private void ended(Throwable failure) {
    nextTick.cancel();
    deadline.cancel();
    Leadership present = leadership;
    if (failure != null && present != null) {
      present.stop();
    }
  }

  /** Runs a step of attempt {@code present}; does nothing if another attempt has begun. */
  private void take(int present, Runnable step) {
    steps.take(() -> {
      if (present == attempt) {
        step.run();
      }
    });
  }

  private void giveUp() {
    steps.take(() ->
        abandon(new TooFewReplicasException(cluster, "the leader did not start", troubles())));
  }

  private String troubles() {
    if (leadership != null) {
      return leadership.troubles();
    }
    return best == null
        ? "only " + promises.keySet() + " accepted the new term"
        : "the leader's log has not caught up with " + best + " yet";
  }

  boolean abandon(IOException how) {
    return steps.fail(how);
  }

  private void tickLater() {
    if (!steps.isOver()) {
      nextTick = cluster.runLater(() -> steps.take(this::tick));
    }
  }

  private void tick() {
    askAgain();
    tickLater();
  }

  private void askAgain() {
    if (leadership == null && best == null && promises.containsKey(cluster.self())) {
      askForPromises();
    } else if (question != null && ++questions <= MAX_UNANSWERED_REQUESTS) {
      ask(question);
    } else if (question != null) {
      attempt(term);
    }
  }

  /** The pause depends on the node, so that two starting leaders don't keep deposing each other. */
  private void attemptLater(Term highest) {
    forget();
    int present = attempt;
    long pauseNs = cluster.options().retry().toNanos() / 4 * (1 + cluster.self().number());
    cluster.timer().schedule(pauseNs, () -> take(present, () -> attempt(highest)));
  }

  private void forget() {
    attempt++;
    promises.clear();
    best = null;
    question = null;
  }

  /** Starts again with a term above {@code highest}. The leader's own promise is the first one. */
  private void attempt(Term highest) {
    forget();
    switch (own.promiseAbove(highest, cluster.self())) {
      case Promise promise -> {
        term = promise.term();
        promises.put(cluster.self(), promise);
        askForPromises();
        chooseIfEnough();
      }
      case LogReply.Refused refused -> attemptLater(refused.promised());
      case LogReply.Failed failed -> abandon(new IOException(failed.reason()));
      case LogReply reply -> throw new IllegalStateException("reply=" + reply);
    }
  }

  private void askForPromises() {
    LogRequest prepare = new LogRequest.Prepare(term);
    for (NodeId node : cluster.others()) {
      if (!promises.containsKey(node)) {
        send(node, prepare, this::promised);
      }
    }
  }

  /** Sends a request; its reply is ignored if another attempt has begun. */
  private void send(NodeId to, LogRequest request, Network.ReplyListener answered) {
    int present = attempt;
    cluster.send(to, request, (from, reply) -> take(present, () -> answered.replied(from, reply)));
  }

  private void promised(NodeId from, Message reply) {
    if (best != null) {
      return;
    }
    switch (LogReply.of(reply)) {
      case Promise promise -> {
        promises.put(from, promise);
        chooseIfEnough();
      }
      case LogReply.Refused refused -> attemptLater(refused.promised());
      default -> {} // a follower that has failed does not promise
    }
  }

  private void chooseIfEnough() {
    if (promises.size() < rules.promisesNeeded(cluster.quorum())) {
      return;
    }
    best = cluster.self(); // has promised, and is preferred to others that are equally good
    promises.forEach(
        (node, promise) -> best = rules.better(promise, promises.get(best)) ? node : best);
    history = promises.get(best).history();
    if (cut.isEmpty() || mayCut(cut.get())) {
      history = cut.isEmpty() ? history : history.upTo(cut.get().lsn());
      adopt();
    } else {
      abandon(new DeposedException(cut.get().term(), promises.get(best).standing().adopted()));
    }
  }

  private boolean mayCut(Cut wanted) {
    return best.equals(cluster.self())
        && promises.get(best).standing().adopted().equals(wanted.term());
  }

  private void adopt() {
    askOwn(new LogRequest.Adopt(term, history));
  }

  private void askOwn(LogRequest request) {
    int present = attempt;
    own.handle(
        cluster.self(),
        request,
        reply -> take(present, () -> ownReplied(request, (LogReply) reply)));
  }

  private void ownReplied(LogRequest request, LogReply reply) {
    if (leadership != null) {
      return;
    }
    switch (reply) {
      case LogReply.Stands stands -> continueFrom(request, stands.standing());
      case LogReply.Wants wants -> ask(fetchSnapshot(wants.lsn(), wants.offset()));
      case LogReply.Refused refused -> attemptLater(refused.promised());
      case LogReply.Failed failed -> abandon(new IOException(failed.reason()));
      default -> throw new IllegalStateException("reply=" + reply);
    }
  }

  private void continueFrom(LogRequest done, ReplicaStatus standing) {
    long haveLsn = standing.receivedLsn();
    if (standing.adopted().equals(term)) {
      lead();
    } else if (haveLsn >= history.lastLsn() && !(done instanceof LogRequest.Adopt)) {
      adopt();
    } else if (haveLsn + 1 < promises.get(best).standing().firstLsn()) {
      ask(fetchSnapshot(0, 0));
    } else {
      ask(new LogRequest.Fetch(term, haveLsn, cluster.batchBytes()));
    }
  }

  private LogRequest fetchSnapshot(long lsn, long offset) {
    return new LogRequest.FetchSnapshot(term, lsn, offset, cluster.batchBytes());
  }

  private void ask(LogRequest next) {
    questions = next.equals(question) ? questions : 0;
    question = next;
    send(best, next, (_, reply) -> answered(next, LogReply.of(reply)));
  }

  private void answered(LogRequest to, LogReply reply) {
    if (!to.equals(question)) {
      return;
    }
    question = null;
    switch (reply) {
      case LogReply.Fetched fetched when !fetched.records().payloads().isEmpty() ->
          askOwn(new LogRequest.Append(term, fetched.records(), Level.RECEIVED, 0));
      case LogReply.FetchedSnapshot fetched ->
          askOwn(new LogRequest.Install(term, history, fetched.part()));
      case LogReply.Refused refused -> attemptLater(refused.promised());
      default -> question = to; // it lacks the records: asks again, later starts a new attempt
    }
  }

  /** The local copy may know terms that the holder of the best history no longer has. */
  private void lead() {
    History known = own.copy().history().upTo(history.lastLsn());
    if (own.promised().equals(term)) { // otherwise it may be another leader's history
      Leadership.Events during =
          new Leadership.Events(() -> steps.succeed(leadership), events.moved(), this::over);
      leadership = new Leadership(cluster, own, term, known, rules, during);
      leadership.begin();
    } else {
      attemptLater(own.promised());
    }
  }

  /** A failure during start-up fails the start-up; later failures go to the event listener. */
  private void over(Throwable how) {
    if (!abandon(how instanceof IOException e ? e : new IOException(how))) {
      events.over().accept(how);
    }
  }
}
