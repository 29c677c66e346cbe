package org.ackmark.quorum.register;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;

/**
 * What one coordinator knows of the replicas' directories, and what follows from it: which replicas
 * count, which seats to give out, and how many sources a fill needs. Sends nothing. Not
 * thread-safe.
 */
final class Standings {
  private final List<NodeId> replicas;
  private final Quorum quorum;
  private final Set<Integer> members;
  private final Map<NodeId, Identity> identities = new TreeMap<>(); // the latest of each

  /** Replicas of 1.4.0, which have no identity. They are taken on trust until they are upgraded. */
  private final Set<NodeId> anonymous = new HashSet<>();

  private Roster roster = Roster.EMPTY;
  private boolean certain; // that the roster is of the right set
  private boolean waited; // for the replicas that have not answered

  Standings(RegisterOptions options) {
    this.replicas = options.replicas();
    this.quorum = options.quorum();
    this.members = replicas.stream().map(NodeId::number).collect(Collectors.toSet());
  }

  Roster roster() {
    return roster;
  }

  int majority() {
    return quorum.n() / 2 + 1;
  }

  Optional<Identity> identity(NodeId node) {
    return Optional.ofNullable(identities.get(node));
  }

  /** Notes an answer; an empty identity is that of an anonymous replica. */
  void learn(NodeId node, Optional<Identity> identity) {
    identities.remove(node);
    anonymous.remove(node);
    identity.ifPresentOrElse(its -> identities.put(node, its), () -> anonymous.add(node));
    chooseSet();
    for (Identity each : identities.values()) {
      roster = each.roster().isOfSameSet(roster) ? roster.merged(each.roster()) : roster;
    }
    roster = roster.isEmpty() ? roster : roster.merged(naming(Set.of(), false));
  }

  private Roster naming(Set<Roster.Seat> seats, boolean inherited) {
    return new Roster(members, seats, inherited, quorum.w());
  }

  /** They may be upgraded, and lose their directories, while nobody asks them. */
  void forgetAnonymous() {
    anonymous.clear();
  }

  /**
   * Takes the set that most directories belong to; none if two are as common. Only a majority can
   * overturn a certain choice.
   */
  private void chooseSet() {
    List<Roster> found =
        identities.values().stream()
            .map(Identity::roster)
            .filter(each -> each.members().equals(members))
            .toList();
    long most = found.stream().mapToLong(each -> support(each, found)).max().orElse(0);
    List<Roster> best = found.stream().filter(each -> support(each, found) == most).toList();
    if (!certain || (most >= majority() && !best.getFirst().isOfSameSet(roster))) {
      roster = most > 0 && best.size() <= most ? best.getFirst() : Roster.EMPTY;
      certain = most >= majority();
    }
  }

  private static long support(Roster one, List<Roster> all) {
    return all.stream().filter(one::isOfSameSet).count();
  }

  boolean isCertain() {
    return certain;
  }

  /** From now on, replicas count although too few have answered to be certain of their set. */
  void stopWaiting() {
    waited = true;
  }

  boolean counts(NodeId node) {
    if (!certain && !waited) {
      return false;
    }
    Identity its = identities.get(node);
    if (its == null) {
      return anonymous.contains(node) && roster.generation(node.number()) == 0;
    }
    return mismatch(node, its).isEmpty()
        && (its.holdsSeat(node.number(), roster)
            || (its.isInherited() && roster.generation(node.number()) == 0));
  }

  /** Says why a directory never counts for this node. */
  private Optional<String> mismatch(NodeId node, Identity its) {
    if (its.node() == Identity.NO_NODE) {
      boolean displaces =
          its.isInherited()
              && roster.hasFirstSeat(node.number())
              && !its.holdsSeat(node.number(), roster);
      return displaces
          ? Optional.of("its directory holds registers, but is not the one that it had")
          : Optional.empty();
    }
    if (!its.roster().members().equals(members)) {
      return Optional.of(
          "its directory belongs to the replicas numbered %s, not %s"
              .formatted(new TreeSet<>(its.roster().members()), new TreeSet<>(members)));
    }
    if (!its.roster().isOfSameSet(roster)) {
      return Optional.of("its directory belongs to another set of registers");
    }
    return its.node() == node.number()
        ? Optional.empty()
        : Optional.of("its directory belongs to node=" + its.node());
  }

  boolean isMismatched(NodeId node) {
    return identity(node).flatMap(its -> mismatch(node, its)).isPresent();
  }

  /** Whether the node has a directory that could count, but does not. */
  private boolean isLacking(NodeId node) {
    return identity(node).filter(its -> mismatch(node, its).isEmpty()).isPresent() && !counts(node);
  }

  /** Says why the node does not count; empty if it does. */
  Optional<String> problem(NodeId node) {
    if (counts(node)) {
      return Optional.empty();
    }
    return Optional.of(
        identity(node)
            .map(its -> mismatch(node, its).orElseGet(() -> lack(node, its)))
            .orElse(
                anonymous.contains(node) ? "it has been downgraded" : "it has not answered yet"));
  }

  private String lack(NodeId node, Identity its) {
    long generation = seatFor(node, its).generation();
    if (generation == Roster.FIRST) {
      return its.acceptsLoss()
          ? "it replaces a lost directory, and waits for the other replicas"
          : "it is new, and has not finished joining, which takes a majority of the replicas";
    }
    int needed = sourcesNeeded(node);
    long left = replicas.stream().filter(other -> !isLacking(other)).count();
    return needed <= left
        ? "it has lost its directory, and counts when %s other replicas have filled it"
            .formatted(needed)
        : "it has lost its directory, and the others may lack writes that it acknowledged; mount"
            + " that directory, or see RegisterReplica.acceptLoss";
  }

  /** The seat that the directory has, or else the one that it would get. */
  private Roster.Seat seatFor(NodeId node, Identity its) {
    long last = roster.generation(node.number());
    boolean mayHaveServed =
        last == 0 && (roster.inherited() || !anonymous.isEmpty()) && !its.isInherited();
    long next = (mayHaveServed ? Roster.FIRST : last) + 1;
    return roster
        .seat(node.number())
        .filter(seat -> seat.directory() == its.directory())
        .orElse(new Roster.Seat(node.number(), next, its.directory()));
  }

  /**
   * How many other replicas must fill the node; more than there are if they can't. A fill is a
   * read, which must meet each write in one of the W − 1 other copies. And each later quorum with
   * the lost directory must include a source, which knows that it is lost. If nothing shows that
   * the node has ever served, or if the operator says so, those that are left will do.
   */
  int sourcesNeeded(NodeId node) {
    Identity its = identities.get(node);
    Roster.Seat seat = seatFor(node, its);
    if (seat.generation() == Roster.FIRST) {
      return 0;
    }
    int n = quorum.n();
    int w = Math.min(quorum.w(), roster.leastW());
    int safe = Math.min(n - 1, Math.max(quorum.r(), n - Math.min(quorum.r(), w) + 1));
    if (its.acceptsLoss() || !roster.hasPredecessor(seat)) {
      return (int) Math.min(safe, replicas.stream().filter(other -> !isLacking(other)).count());
    }
    return w == 1 ? n : safe;
  }

  /**
   * Gives a seat to each directory that has answered and needs one. A directory that can't be
   * filled now gets none, so that the one it would displace still counts if it returns.
   *
   * @param heard the replicas that have just answered, after a wait for the others
   */
  void giveSeats(Collection<NodeId> heard) {
    List<NodeId> usable =
        heard.stream()
            .filter(node -> identity(node).filter(its -> mismatch(node, its).isEmpty()).isPresent())
            .toList();
    if (usable.size() < majority() || (roster.isEmpty() && !mayFound(heard))) {
      return;
    }
    for (NodeId node : usable) { // first these, because they change what the empty ones need
      if (identities.get(node).isInherited() && counts(node)) {
        give(node);
      }
    }
    long sources = usable.stream().filter(this::counts).count();
    for (NodeId node : usable) {
      if (sourcesNeeded(node) <= sources) {
        give(node);
      }
    }
  }

  /** A directory that accepts a loss replaces another, so a silent replica may have the set. */
  private boolean mayFound(Collection<NodeId> heard) {
    boolean all = heard.size() == quorum.n();
    return identities.values().stream()
        .allMatch(its -> its.roster().isEmpty() && (all || !its.acceptsLoss()));
  }

  private void give(NodeId node) {
    Identity its = identities.get(node);
    Roster.Seat seat = seatFor(node, its);
    if (!roster.isCurrent(seat)) {
      roster = roster.merged(naming(Set.of(seat), its.isInherited()));
      certain = true;
    }
  }

  /** The request that tells the node the roster; empty unless the roster names its directory. */
  Optional<Upkeep.Enrol> enrolment(NodeId node) {
    return identity(node)
        .filter(its -> mismatch(node, its).isEmpty())
        .filter(its -> its.node() != Identity.NO_NODE || roster.isCurrent(seatFor(node, its)))
        .map(its -> new Upkeep.Enrol(its.directory(), node.number(), roster));
  }

  boolean knowsRoster(NodeId node) {
    return identity(node).filter(its -> its.roster().equals(roster)).isPresent();
  }

  /** Returns the node's seat, if it waits to be filled and enough replicas have stored it. */
  Optional<Roster.Seat> readyToFill(NodeId node) {
    if (!isLacking(node)) {
      return Optional.empty();
    }
    Roster.Seat seat = seatFor(node, identities.get(node));
    List<NodeId> witnesses =
        identities.keySet().stream()
            .filter(each -> identities.get(each).roster().isCurrent(seat))
            .toList();
    boolean ready =
        roster.isCurrent(seat)
            && witnesses.contains(node)
            && witnesses.size() >= majority()
            && witnesses.stream().filter(this::counts).count() >= sourcesNeeded(node);
    return ready ? Optional.of(seat) : Optional.empty();
  }

  /** Whether every replica counts and knows all that this coordinator knows. */
  boolean isSettled() {
    return replicas.stream().allMatch(node -> counts(node) && knowsRoster(node));
  }
}
