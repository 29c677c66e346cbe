package org.ackmark.results.judge.limit;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/**
 * Finds the host that a replicated log waits for. A commit waits for the W-th fastest replica, so
 * only that one can be the bottleneck; slower ones are hidden. Which of its resources it is, the
 * {@link ResourceRule} decides. Immutable.
 */
public final class HostBottleneck {

  /** Equal hosts on a busy machine differ by less. */
  private static final double STANDS_OUT = 3;

  private final Observation window;
  private final HostUse leader;
  private final List<HostUse> followers;
  private final List<HostUse> fastestFirst;
  private final int w;
  private final boolean synced;

  /** Hosts without values are left out. */
  private HostBottleneck(Observation window, Replication quorum) {
    this.window = window;
    this.leader = window.hosts().getFirst();
    this.followers = window.hosts().stream().skip(1).filter(it -> it.replyNs() != null).toList();
    this.w = quorum.writeQuorum();
    this.synced = quorum.level().equals(Replication.LEVELS.getLast());
    this.fastestFirst =
        Stream.concat(Stream.of(leader), followers.stream())
            .sorted(Comparator.comparingDouble(this::responseNs))
            .toList();
  }

  /** Is empty for a measurement without hosts. */
  static Optional<HostBottleneck> in(Observation window) {
    return Replication.of(window.point())
        .filter(_ -> window.hosts() != null)
        .map(quorum -> new HostBottleneck(window, quorum));
  }

  /** Returns the bottleneck of a measurement on hosts; empty if their values do not explain it. */
  public static Optional<Limit> of(Observation window) {
    return in(window)
        .flatMap(HostBottleneck::pace)
        .map(_ -> ResourceRule.of(window))
        .filter(limit -> limit.cause() != Limit.Cause.UNKNOWN);
  }

  /**
   * Says which replica is the slowest in the median of these measurements, if one stands out, and
   * what commits cost once W no longer hides it.
   */
  public static Optional<String> slowestOf(List<Observation> windows) {
    return windows.stream()
        .findFirst()
        .flatMap(first -> in(first.withHosts(HostUse.medians(windows))))
        .flatMap(HostBottleneck::slowest);
  }

  static double known(Double value) {
    return value == null ? 0 : value;
  }

  HostUse leader() {
    return leader;
  }

  /** Returns the W-th fastest host; empty if fewer were measured. */
  Optional<HostUse> pace() {
    return fastestFirst.stream().skip(w - 1L).findFirst();
  }

  private double responseNs(HostUse host) {
    return host.equals(leader) ? syncNs(host) : host.replyNs();
  }

  private double syncNs(HostUse host) {
    return synced ? known(host.syncNs()) : 0;
  }

  /** The probe may have met a busy moment, so no more counts than the replies leave room for. */
  double roundTripNs(HostUse host) {
    return Math.clamp(known(host.replyNs()) - syncNs(host), 0, known(host.roundTripNs()));
  }

  boolean hasSlowDisk(HostUse host) {
    return standsOut(host, fastestFirst, it -> known(it.syncNs()));
  }

  boolean isFar(HostUse host) {
    return standsOut(host, followers, this::roundTripNs);
  }

  private static boolean standsOut(
      HostUse host, List<HostUse> all, ToDoubleFunction<HostUse> value) {
    double lowest = lowestOfOthers(host, all, value);
    return lowest > 0 && value.applyAsDouble(host) >= STANDS_OUT * lowest;
  }

  private static double lowestOfOthers(
      HostUse host, List<HostUse> all, ToDoubleFunction<HostUse> value) {
    return all.stream().filter(other -> !other.equals(host)).mapToDouble(value).min().orElse(0);
  }

  private Optional<String> slowest() {
    HostUse slowest = fastestFirst.getLast();
    if (!standsOut(slowest, followers, this::responseNs)) {
      return Optional.empty();
    }
    Limit own =
        ResourceRule.of(ResourceUse.local(window, responseNs(slowest)).waitingFor(slowest, this));
    return Optional.of(
        "The slowest %s is %s: it answers in %s, the fastest follower in %s.%s%s"
            .formatted(
                slowest.equals(leader) ? "replica" : "follower",
                slowest.host(),
                Quantities.time(responseNs(slowest)),
                Quantities.time(lowestOfOthers(slowest, followers, this::responseNs)),
                slowest.host().equals(own.host()) ? " " + own.evidence() : "",
                hidden(slowest)));
  }

  /** A lagging follower's replies wait behind its backlog, so the probe predicts better. */
  private String hidden(HostUse slowest) {
    int spare = fastestFirst.size() - w;
    if (spare <= 0 || w == 1) {
      return "";
    }
    HostUse pace = fastestFirst.get(w - 1);
    boolean probed = slowest.probedNs() != null && pace.probedNs() != null;
    return " W hides it until %s; then a commit takes %s %s instead of %s."
        .formatted(
            spare == 1 ? "another follower fails" : spare + " other followers fail",
            probed ? "at least" : "up to",
            Quantities.time(probed ? slowest.probedNs() : responseNs(slowest)),
            Quantities.time(probed ? pace.probedNs() : responseNs(pace)));
  }
}
