package org.ackmark.quorum.log;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;

/**
 * The descriptions that a starting leader has collected, its own included. Works out which log they
 * are of, and which replicas count. Not thread-safe.
 */
final class Survey {
  private final LogCluster cluster;
  private final Rules rules;
  private final Map<NodeId, Description> found = new LinkedHashMap<>(); // the leader's comes first
  private final Map<NodeId, String> unusable = new HashMap<>();

  Survey(LogCluster cluster, Description own, Rules rules) {
    this.cluster = cluster;
    this.rules = rules;
    found.put(cluster.self(), own);
  }

  /** Notes a reply; returns whether it comes from an opening of a replica that was not known. */
  boolean add(NodeId node, LogReply reply) {
    String trouble = Description.troubleIn(reply);
    if (trouble.isEmpty() && reply instanceof Description description) {
      trouble = twin(node, description).map(Description::servesAlso).orElse("");
      if (trouble.isEmpty()) {
        unusable.remove(node);
        Description before = found.put(node, description);
        return before == null || before.session() != description.session();
      }
    }
    found.remove(node);
    unusable.put(node, trouble);
    return false;
  }

  private Optional<NodeId> twin(NodeId node, Description description) {
    boolean bound = description.membership().node() != Membership.NO_NODE; // then it has one node
    return found.keySet().stream()
        .filter(other -> !bound && rules.guards(Guard.OTHER_NODE) && !other.equals(node))
        .filter(other -> found.get(other).session() == description.session())
        .findFirst();
  }

  boolean isComplete() {
    return cluster.members().stream()
        .allMatch(node -> found.containsKey(node) || unusable.containsKey(node));
  }

  Description description(NodeId node) {
    return found.get(node);
  }

  /** The log as this leader would run it. Its ID is 0 unless it is established. */
  IdentityCheck check() {
    Optional<LogIdentity> established = established();
    LogIdentity log =
        new LogIdentity(
            established.map(LogIdentity::id).orElse(0L),
            established.map(LogIdentity::origin).orElseGet(this::origin),
            cluster.members(),
            cluster.quorum().w(),
            found.get(cluster.self()).snapshots(),
            established.isPresent());
    Roster roster =
        memberships()
            .filter(its -> log.established() && its.log().id() == log.id())
            .map(Membership::roster)
            .reduce(Roster.EMPTY, Roster::merged);
    return new IdentityCheck(log, roster, rules);
  }

  private Stream<Membership> memberships() {
    return found.values().stream().map(Description::membership);
  }

  /** Prefers the log that the leader has joined, and then the one that most replicas are of. */
  private Optional<LogIdentity> established() {
    long ownId = found.get(cluster.self()).membership().log().id();
    List<LogIdentity> logs =
        memberships().map(Membership::log).filter(LogIdentity::established).toList();
    return logs.stream()
        .max(
            Comparator.comparing((LogIdentity log) -> log.id() == ownId)
                .thenComparingInt(log -> Collections.frequency(logs, log)));
  }

  private long origin() {
    return found.values().stream()
        .filter(each -> !each.position().equals(Position.NONE))
        .map(Description::membership)
        .mapToLong(its -> its.log().id() != 0 ? its.log().origin() : its.origin())
        .filter(origin -> origin != LogIdentity.CREATED)
        .findFirst()
        .orElse(LogIdentity.CREATED);
  }

  /** The replicas that are of this log, or may join it; the leader's own only if it is one. */
  List<NodeId> matching() {
    IdentityCheck check = check();
    return found.keySet().stream()
        .filter(node -> check.of(node, found.get(node)).role() != IdentityCheck.Role.MISMATCH)
        .toList();
  }

  /** Those of the described nodes that have lost nothing. */
  List<NodeId> members(List<NodeId> nodes) {
    IdentityCheck check = check();
    return nodes.stream()
        .filter(node -> check.of(node, found.get(node)).role() == IdentityCheck.Role.MEMBER)
        .toList();
  }

  /** A sentence to append if no node can lead these directories; the leader's own must match. */
  String wayOut() {
    NodeId best =
        Collections.max(matching(), Comparator.comparing(node -> found.get(node).position()));
    return (". If the right directories are lost, stop all nodes and make a new log with"
            + " Replica.restore; the most complete directory that answered is that of %s")
        .formatted(best);
  }

  int mismatches() {
    return found.size() - matching().size();
  }

  /** The highest term that a matching replica has reported in that role. */
  Term highest(Function<ReplicaStatus, Term> role) {
    return matching().stream()
        .map(node -> role.apply(found.get(node).standing()))
        .max(Comparator.naturalOrder())
        .orElse(Term.NONE);
  }

  /** The latest position that a leader up to {@code term} is known to have committed. */
  Position committed(Term term) {
    Roster roster = check().roster();
    return matching().stream()
        .map(node -> roster.surviving(found.get(node).membership().committed()))
        .filter(position -> !position.term().isAbove(term))
        .reduce(Position.NONE, Position::laterOf);
  }

  /** The roster with which a term begins: it also names the directories that join now. */
  Roster roster() {
    IdentityCheck check = check();
    Roster roster = check.roster();
    for (NodeId node : matching()) {
      Membership its = found.get(node).membership();
      if (roster.member(node).isEmpty()) {
        roster =
            roster.with(node, new Roster.Member(its.directory(), its.generation(), Position.NONE));
      }
    }
    return roster;
  }

  /** If the leader has not joined the log, it may be the others that have the wrong directories. */
  String objectors() {
    IdentityCheck check = check();
    List<NodeId> joined =
        found.keySet().stream()
            .filter(node -> check.includes(found.get(node).membership()))
            .toList();
    return joined.isEmpty() || joined.contains(cluster.self())
        ? ""
        : ". That is known from %s, of %s; if that is not the log that you mean, stop them"
            .formatted(joined, check.log());
  }

  /** Names each replica that does not count, with the reason. */
  String troubles() {
    IdentityCheck check = check();
    List<String> troubles = new ArrayList<>();
    for (NodeId node : cluster.members()) {
      String trouble =
          found.containsKey(node)
              ? check.of(node, found.get(node)).reason()
              : unusable.getOrDefault(node, "no answer");
      if (!trouble.isEmpty()) {
        troubles.add(node + ": " + trouble);
      }
    }
    return String.join("; ", troubles);
  }
}
