package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service.Replier;
import org.ackmark.quorum.net.Timer.Pending;

/**
 * Runs the start-up protocol of a new leader. As in Paxos, the leader collects {@link Promises} for
 * a new term and selects the most up-to-date log among them. It updates its own log to match
 * ({@link HistoryFetch}), and then waits until the logs of a write quorum match its own ({@link
 * Leadership}). If a replica already has a higher term, the leader makes another attempt with a
 * still higher term. The start fails when it has made no progress for the timeout, or for {@link
 * LogCluster#timeoutsPerSync} of them while replicas sync. Single use. Thread-safe; runs on the
 * threads that deliver the replies.
 */
final class LeaderStart {
  /** The retry intervals without a reply after which another replica's history is first chosen. */
  private static final int FIRST_PATIENCE = 5;

  /** The pause between attempts grows up to so many times the first one. */
  private static final int MAX_PAUSES = 4;

  private final LogCluster cluster;
  private final Replica own;
  private final Rules rules;
  private final Leadership.Events events;
  private final long retryNs;
  private final Steps<Leadership> steps = new Steps<>();

  private volatile Leadership leadership; // null until the local copy has adopted the term
  private volatile long progressNs;
  private volatile Pending nextTick = () -> {};
  private volatile Pending deadline = () -> {};

  // used within steps, like all fields below
  private Optional<Cut> cut;
  private final Map<NodeId, String> failedHolders = new TreeMap<>(); // with the reasons
  private int attempt;
  private int pauses;
  private boolean pausing; // before the next attempt
  private Term term; // the own replica's latest promise to this start, or to the cutting leader
  private Promises promises;
  private HistoryFetch fetch; // null until a history is chosen
  private LogRequest.Enrol enrolment;
  private History history;
  private long patienceNs;
  private long syncingNs; // when the start was last seen to wait for syncs
  private long furthestLsn = -1;
  private long furthestSnapshotBytes;

  /** {@code cut}, if present, makes this the next term of a leader that has been serving. */
  LeaderStart(
      LogCluster cluster, Replica own, Rules rules, Optional<Cut> cut, Leadership.Events events) {
    this.cluster = cluster;
    this.own = own;
    this.rules = rules;
    this.cut = cut;
    this.events = events;
    this.term = cut.map(Cut::term).orElse(Term.NONE);
    this.retryNs = cluster.options().retry().toNanos();
    this.patienceNs = FIRST_PATIENCE * retryNs;
  }

  /** The result is a leader that W replicas follow, or the reason why there is none. */
  CompletableFuture<Leadership> begin() {
    CompletionStage<Leadership> outcome = steps.outcome();
    outcome.whenComplete((_, failure) -> ended(failure));
    steps.take(() -> {
      progressed();
      syncingNs = progressNs;
      if (!isRenewal()) { // the callers of a serving log have deadlines
        giveUpIfStalled();
      }
      attempt();
      tickLater();
    });
    return steps.outcome();
  }

  /** Whether callers are being served, who would rather wait for an operator than fail. */
  boolean isRenewal() {
    return cut.isPresent() && cut.get().keepsAll();
  }

  /** Replicas that could not supply their history to an earlier attempt. */
  Set<NodeId> failedHolders() {
    return failedHolders.keySet();
  }

  /** Why no store could open on the own replica; empty if one can, or is open. */
  Optional<IOException> ownDamage() {
    return own.snapshot()
        .flatMap(StoredSnapshot::fatalDamage)
        .filter(_ -> cut.isEmpty() && rules.guards(Rules.Guard.LEADER_WITHOUT_SNAPSHOT));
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
    try {
      steps.take(() -> {
        if (present == attempt) {
          step.run();
        }
      });
    } catch (Error e) { // nobody would take the step again
      over(e);
    }
  }

  private void later(long delayNs, Runnable step) {
    int present = attempt;
    cluster.timer().schedule(delayNs, () -> take(present, step));
  }

  private void progressed() {
    progressNs = cluster.timer().nowNs();
  }

  private void giveUpIfStalled() {
    if (fetch != null && fetch.isInstalling()) {
      progressed();
    }
    noteSyncing();
    long extraNs =
        (cluster.timeoutsPerSync() - 1) * Math.min(cluster.timeoutNs(), Long.MAX_VALUE / 64);
    long syncedForNs = Math.clamp(syncingNs - progressNs, 0, extraNs);
    long leftNs = progressNs + syncedForNs + cluster.timeoutNs() - cluster.timer().nowNs();
    long timeouts = 1 + syncedForNs / cluster.timeoutNs();
    if (leftNs > 0) {
      Runnable check = this::giveUpIfStalled;
      deadline = cluster.timer().schedule(leftNs, () -> steps.take(check));
    } else if (leadership != null) {
      abandon(
          TooFewReplicasException.atStart(
              cluster, cluster.quorum().w(), timeouts, leadership.troubles()));
    } else {
      String troubles =
          fetch == null ? promises.troubles() : "the leader's own log has stopped catching up";
      troubles +=
          failedHolders.entrySet().stream()
              .map(each -> "; fetching from " + each.getKey() + ": " + each.getValue())
              .collect(Collectors.joining());
      abandon(
          TooFewReplicasException.atStart(
              cluster, rules.promisesNeeded(cluster.quorum()), timeouts, troubles));
    }
  }

  /**
   * A replica adopts a term only when it has synced its backlog, and shows no progress till then.
   */
  private void noteSyncing() {
    boolean ownSyncs =
        fetch != null && fetch.isAdopting() && own.log().appendedLsn() > own.log().durableLsn();
    if (ownSyncs || leadership != null && leadership.awaitsSyncs()) {
      syncingNs = cluster.timer().nowNs();
    }
  }

  boolean abandon(IOException how) {
    return steps.fail(how);
  }

  private void tickLater() {
    if (!steps.isOver()) {
      Runnable tick = this::tick; // made within a step, where an error ends the start
      nextTick = cluster.runLater(() -> steps.take(tick));
    }
  }

  private void tick() {
    noteSyncing();
    if (fetch == null) {
      if (!pausing) {
        promises.ask();
      }
    } else {
      fetch.tick();
      if (fetch.waitedNs() > patienceNs) {
        attemptWithout(fetch.holder);
      }
    }
    tickLater();
  }

  /** The silent replica may be sending a large record, so it is left only if the others suffice. */
  private void attemptWithout(NodeId silent) {
    Set<NodeId> answering = new HashSet<>(Set.of(cluster.self()));
    for (NodeId node : cluster.others()) {
      Consumer<LogReply> answered =
          _ -> {
            answering.add(node);
            if (answering.size() >= rules.promisesNeeded(cluster.quorum())
                && fetch.waitedNs() > patienceNs) {
              patienceNs *= 2;
              attempt();
            }
          };
      if (!node.equals(silent) && promises.survey.matching().contains(node)) {
        ask(node, new LogRequest.Describe(), answered);
      }
    }
  }

  /** The pause depends on the node, so that two starting leaders don't keep deposing each other. */
  private void attemptLater() {
    forget();
    pausing = true;
    int rank = cluster.members().stream().sorted().toList().indexOf(cluster.self());
    later(retryNs / 4 * (1 + rank) * Math.min(++pauses, MAX_PAUSES), this::attempt);
  }

  private void forget() {
    attempt++;
    fetch = null;
    if (leadership != null) {
      leadership.stop();
      leadership = null;
    }
  }

  private void attempt() {
    forget();
    pausing = false;
    Description self = own.describe();
    if (!self.failure().isEmpty()) {
      abandon(new IOException(self.failure()));
      return;
    }
    promises = new Promises(cluster, own, rules, this);
    if (cut.isPresent()) {
      promises.stopWaitingForAll(); // this leader knows the members already
    } else { // a log is not created while a replica that holds it may only have missed one request
      long graceNs = retryNs / 4 + (self.membership().log().established() ? 0 : retryNs);
      afterGrace(graceNs, promises::stopWaitingForAll);
    }
    promises.ask();
  }

  private void afterGrace(long graceNs, Runnable step) {
    later(Math.min(graceNs, cluster.timeoutNs() / 4), step);
  }

  /** The reply comes back as a step of the same attempt. */
  void ask(NodeId node, LogRequest request, Consumer<LogReply> answered) {
    int present = attempt;
    Replier replier =
        message -> {
          LogReply reply = LogReply.of(message); // a wrong one ends the connection, not the start
          try {
            take(present, () -> answered.accept(reply));
          } catch (Error e) {
            over(e);
          }
        };
    if (node.equals(cluster.self())) {
      own.handle(node, request, replier);
    } else if (request instanceof LogRequest.Describe) {
      cluster.send(node, request, (_, reply) -> replier.reply(reply));
    } else {
      long session = promises.survey.description(node).session();
      cluster.send(
          node, new LogRequest.Addressed(session, 0, request), (_, reply) -> replier.reply(reply));
    }
  }

  /** Returns the own replica's promise of a term above {@code highest}; empty ends the attempt. */
  Optional<Promise> promiseOwn(Term highest) {
    if (cut.isPresent()) { // it must not depose a leader that has started since
      Term adopted = promises.survey.highest(ReplicaStatus::adopted);
      if (adopted.isAbove(cut.get().term()) || !own.promised().equals(term)) {
        abandon(new DeposedException(cut.get().term(), highest));
        return Optional.empty();
      }
    }
    LogReply reply = own.promiseAbove(highest, cluster.self());
    if (reply instanceof Promise promise) {
      term = promise.term();
      afterGrace(FIRST_PATIENCE * retryNs, promises::stopWaitingForBest);
      return Optional.of(promise);
    }
    stoppedBy(cluster.self(), reply);
    return Optional.empty();
  }

  /** Handles a reply that ends this attempt. */
  void stoppedBy(NodeId node, LogReply reply) {
    if (node.equals(cluster.self()) && reply instanceof Failed failed) {
      abandon(new IOException(node + ": " + failed.reason()));
      return;
    }
    if (reply instanceof Failed failed) {
      failedHolders.put(node, failed.reason());
    }
    attemptLater();
  }

  /** The history of {@code best} holds every acknowledged record. */
  void chosen(NodeId best) {
    Promise promise = promises.of(best);
    Term adopted = promise.standing().adopted();
    if (cut.isPresent() && !(best.equals(cluster.self()) && adopted.equals(cut.get().term()))) {
      abandon(new DeposedException(cut.get().term(), adopted));
      return;
    }
    history = promise.history().upTo(cut.map(Cut::lsn).orElse(Long.MAX_VALUE));
    enrolment = enrolment(promise.description().membership().log());
    fetch = new HistoryFetch(cluster, this, history, best, promise);
    ask(
        cluster.self(),
        enrolment,
        reply -> {
          if (reply instanceof Stands) {
            fetch.begin();
          } else {
            stoppedBy(cluster.self(), reply);
          }
        });
  }

  /**
   * An ID that is not known to be established goes with the chosen history, as a value in Paxos.
   */
  private LogRequest.Enrol enrolment(LogIdentity ofBest) {
    LogIdentity log = promises.survey.check().log();
    if (!log.established()) {
      log = log.withId(ofBest.id() != 0 ? ofBest.id() : rules.randomId());
    }
    Roster roster = promises.survey.roster();
    if (cut.isPresent() && cut.get().removesCommitted()) {
      roster = roster.truncatedAt(new Position(cut.get().term(), cut.get().lsn()));
    }
    return new LogRequest.Enrol(term, log, cluster.self().number(), 0, roster, true);
  }

  /**
   * The own replica has received that much more. Only what no earlier attempt has achieved is
   * progress, so that the start comes to an end.
   */
  void received(long lsn, long snapshotBytes) {
    if (lsn > furthestLsn || snapshotBytes > furthestSnapshotBytes) {
      furthestLsn = Math.max(furthestLsn, lsn);
      furthestSnapshotBytes = Math.max(furthestSnapshotBytes, snapshotBytes);
      progressed();
    }
  }

  /**
   * The own replica has adopted the term. It may know terms that the holder of the best history no
   * longer has.
   */
  void adopted() {
    History known = own.copy().history().upTo(history.lastLsn());
    if (!own.promised().equals(term)) { // it may be another leader's history
      attemptLater();
      return;
    }
    cut = cut.map(made -> made.continuedIn(term));
    int present = attempt;
    Runnable succeed = () -> steps.succeed(leadership);
    Leadership.Events during =
        new Leadership.Events(
            () -> take(present, succeed),
            events.moved(),
            this::progressed,
            outranked -> outranked(present, outranked),
            this::over);
    leadership = new Leadership(cluster, own, enrolment, known, rules, during);
    if (steps.isOver()) { // another thread has abandoned the start during this step
      leadership.stop();
    } else {
      leadership.begin(promises.followers());
    }
  }

  private void outranked(int present, Leadership outranked) {
    if (steps.isOver()) {
      events.outranked().accept(outranked);
    } else {
      take(present, this::attempt);
    }
  }

  /** A failure during start-up fails the start-up; later failures go to the event listener. */
  private void over(Throwable how) {
    if (!abandon(how instanceof IOException e ? e : new IOException(how))) {
      events.over().accept(how);
    }
  }
}
