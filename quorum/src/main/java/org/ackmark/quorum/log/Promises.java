package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.log.LogReply.Refused;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;

/**
 * The first phase of one attempt to start a leader. It asks every member to describe itself, which
 * changes nothing. Only when enough of them match does it choose a term and ask those to promise
 * it. So a start without a quorum leaves no promise behind, and a foreign directory gets none. Used
 * within the steps of a {@link LeaderStart}.
 */
final class Promises {
  private final LogCluster cluster;
  private final Replica own;
  private final Rules rules;
  private final LeaderStart start;
  final Survey survey;
  private final Map<NodeId, Promise> promises = new TreeMap<>();

  private boolean waitsForAll = true;
  private boolean waitsForBest = true;
  private Term term; // null until the own replica has promised
  private String shortfall = "";
  private boolean over;

  Promises(LogCluster cluster, Replica own, Rules rules, LeaderStart start) {
    this.cluster = cluster;
    this.own = own;
    this.rules = rules;
    this.start = start;
    this.survey = new Survey(cluster, own.describe(), rules);
  }

  /** Asks, or asks again, the replicas that have not promised. */
  void ask() {
    for (NodeId node : cluster.others()) {
      if (!over && !promises.containsKey(node)) {
        start.ask(node, new LogRequest.Describe(), reply -> described(node, reply));
        askToPromise(node);
      }
    }
    advance();
  }

  /** Goes on with a quorum, though a replica that is silent may know better. */
  void stopWaitingForAll() {
    waitsForAll = false;
    advance();
  }

  /** Goes on with a quorum, though a replica that is ahead has not promised yet. */
  void stopWaitingForBest() {
    waitsForBest = false;
    advance();
  }

  Promise of(NodeId node) {
    return promises.get(node);
  }

  /** The descriptions of the other replicas that have promised. */
  Map<NodeId, Description> followers() {
    Map<NodeId, Description> followers = new TreeMap<>();
    promises.forEach((node, promise) -> followers.put(node, promise.description()));
    followers.remove(cluster.self());
    return followers;
  }

  private void described(NodeId node, LogReply reply) {
    Promise promise = promises.get(node);
    if (over
        || promise != null
            && reply instanceof Description late
            && late.session() == promise.description().session()) {
      return;
    }
    promises.remove(node);
    if (survey.add(node, reply)) {
      askToPromise(node);
    }
    advance();
  }

  private void askToPromise(NodeId node) {
    if (term != null && !over && survey.matching().contains(node)) {
      start.ask(node, new LogRequest.Prepare(term), reply -> promised(node, reply));
    }
  }

  private void promised(NodeId node, LogReply reply) {
    if (over) {
      return;
    }
    switch (reply) {
      case Promise promise -> {
        survey.add(node, promise.description());
        promises.put(node, promise);
        advance();
      }
      case Refused _ -> start.stoppedBy(node, reply);
      default -> described(node, reply); // it has failed or restarted
    }
  }

  private void advance() {
    if (over || waitsForAll && !survey.isComplete()) {
      return;
    }
    Description self = own.describe(); // later than what the others remember of it
    if (!self.failure().isEmpty()) {
      stopByOwn(new LogReply.Failed(self.failure()));
      return;
    } else if (term == null) {
      survey.add(cluster.self(), self);
    } else if (!self.standing().promised().equals(term)) { // another leader has reached it
      stopByOwn(new Refused(self.standing().promised()));
      return;
    }
    Optional<String> refusal = refusal();
    Optional<IOException> damage = start.ownDamage();
    if (refusal.isPresent()) {
      over = true;
      start.abandon(new ReplicaMismatchException(refusal.get()));
    } else if (term == null && damage.isPresent() && !needsSnapshot(self)) {
      over = true; // before any promise, so that a running leader goes on
      start.abandon(damage.get());
    } else if (term != null) {
      chooseIfEnough();
    } else if (survey.matching().size() >= rules.promisesNeeded(cluster.quorum())) {
      promiseOwn();
    }
  }

  /** Such a leader fetches a new snapshot anyway. */
  private boolean needsSnapshot(Description self) {
    return survey.matching().stream()
        .anyMatch(
            node -> survey.description(node).standing().firstLsn() > self.position().lsn() + 1);
  }

  private void stopByOwn(LogReply reply) {
    over = true;
    start.stoppedBy(cluster.self(), reply);
  }

  private Optional<String> refusal() {
    NodeId self = cluster.self();
    IdentityCheck.Finding own = survey.check().of(self, survey.description(self));
    if (own.role() == IdentityCheck.Role.BEHIND) {
      return Optional.of(
          self
              + " can't lead until it has caught up as a follower: "
              + own.reason()
              + (mayHaveWitnesses() ? "" : survey.wayOut()));
    }
    if (own.role() == IdentityCheck.Role.MISMATCH) {
      return Optional.of(self + " can't lead: " + own.reason() + survey.objectors());
    }
    return cluster.quorum().n() - survey.mismatches() < rules.promisesNeeded(cluster.quorum())
        ? Optional.of(
            "too few replicas match the leader's log: " + survey.troubles() + survey.wayOut())
        : Optional.empty();
  }

  private void promiseOwn() {
    Optional<Promise> promise = start.promiseOwn(survey.highest(ReplicaStatus::promised));
    over = promise.isEmpty();
    if (!over) {
      term = promise.get().term();
      promises.put(cluster.self(), promise.get());
      survey.add(cluster.self(), promise.get().description());
      cluster.others().forEach(this::askToPromise);
      chooseIfEnough();
    }
  }

  private boolean mayHaveWitnesses() {
    List<NodeId> matching = survey.matching();
    int unfit = survey.mismatches() + matching.size() - survey.members(matching).size();
    return cluster.quorum().n() - unfit >= rules.witnessesNeeded(cluster.quorum());
  }

  private void chooseIfEnough() {
    List<NodeId> matching = survey.matching().stream().filter(promises::containsKey).toList();
    if (over || matching.size() < rules.promisesNeeded(cluster.quorum())) {
      return;
    }
    List<NodeId> candidates = candidates();
    List<NodeId> members = candidates.stream().filter(promises::containsKey).toList();
    if (members.size() >= rules.witnessesNeeded(cluster.quorum())
        && !awaitsBest(candidates, members)) {
      choose(members);
    }
    // Only after its promise does a replica's state stand still, so that a loss is certain.
    if (!over
        && !start.isRenewal()
        && matching.size() + survey.mismatches() == cluster.quorum().n()) {
      over = true;
      start.abandon(
          new TooFewReplicasException(
              "the leader can't start, because too many replicas have lost data",
              troubles() + survey.wayOut()));
    }
  }

  /**
   * The members that have answered; without those that can't supply their history, if enough
   * remain.
   */
  private List<NodeId> candidates() {
    List<NodeId> members = survey.members(survey.matching());
    List<NodeId> sound =
        members.stream().filter(node -> !start.failedHolders().contains(node)).toList();
    return sound.size() >= rules.witnessesNeeded(cluster.quorum()) ? sound : members;
  }

  /**
   * Damage to the end of a log looks like a torn tail. The replica that is ahead may then hold the
   * only copy of an acknowledged record.
   */
  private boolean awaitsBest(List<NodeId> candidates, List<NodeId> promised) {
    return waitsForBest
        && rules.guards(Guard.REPLICA_AHEAD)
        && furthest(candidates).compareTo(furthest(promised)) > 0;
  }

  private Position furthest(List<NodeId> nodes) {
    return nodes.stream()
        .map(node -> survey.description(node).position())
        .reduce(Position.NONE, Position::laterOf);
  }

  /** The leader is the first of {@code members}, and so preferred to others that are as good. */
  private void choose(List<NodeId> members) {
    NodeId best =
        members.stream()
            .reduce((one, next) -> rules.better(promises.get(next), promises.get(one)) ? next : one)
            .orElseThrow();
    Position committed = survey.committed(term);
    Position reached = promises.get(best).description().position();
    for (NodeId member : members) { // a snapshot holds only committed records
      committed =
          committed.laterOf(
              new Position(reached.term(), promises.get(member).standing().snapshotLsn()));
    }
    if (reached.compareTo(committed) < 0 && rules.guards(Guard.COMMITTED_RECORDS)) {
      shortfall = "; none of %s has the records committed up to %s".formatted(members, committed);
    } else {
      over = true;
      start.chosen(best);
    }
  }

  String troubles() {
    String troubles = survey.troubles();
    return (troubles.isEmpty() ? "only " + promises.keySet() + " accepted the new term" : troubles)
        + shortfall;
  }
}
