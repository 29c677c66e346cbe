package org.ackmark.results.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.ackmark.results.HostUse;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;

/**
 * Finds the host, and the part of it, that a replicated log waits for. A commit waits for the W-th
 * fastest replica, so only that one can be the bottleneck; slower ones are hidden. A host is named
 * only if a resource of its own is used up, or is several times slower than on another host.
 * Immutable.
 */
public final class HostBottleneck {
  /** A link counts as full from here: headers and acknowledgements take some of the rest. */
  private static final double FULL_PERCENT = 75;

  /** Several hosts can exceed the bandwidth of one link together only if they do not share it. */
  private static final double SHARED_PERCENT = 120;

  private static final double THROTTLED_PERCENT = 10;
  private static final double BUSY_PERCENT = 90;

  /** Equal hosts on a busy machine differ by less. */
  private static final double STANDS_OUT = 3;

  /** A reply may wait for the step of the group before it, for its own, and for the processors. */
  private static final double MIN_SHARE = 0.25;

  private final HostUse leader;
  private final List<HostUse> followers;
  private final List<HostUse> fastestFirst;
  private final int w;
  private final boolean synced;

  /** {@code hosts} begins with the leader. Hosts without values are left out. */
  public HostBottleneck(List<HostUse> hosts, Replication quorum) {
    this.leader = hosts.getFirst();
    this.followers = hosts.stream().skip(1).filter(host -> host.replyNs() != null).toList();
    this.w = quorum.writeQuorum();
    this.synced = quorum.level().equals(Replication.LEVELS.getLast());
    this.fastestFirst =
        Stream.concat(Stream.of(leader), followers.stream())
            .sorted(Comparator.comparingDouble(this::responseNs))
            .toList();
  }

  /** Returns the bottleneck of a measurement on hosts; empty if their values do not explain it. */
  public static Optional<Limit> of(Observation measured) {
    Long p50Ns = measured.latency().p50Ns();
    return measured.hosts() == null || p50Ns == null
        ? Optional.empty()
        : Replication.of(measured.point())
            .flatMap(quorum -> new HostBottleneck(measured.hosts(), quorum).limit(p50Ns));
  }

  /** Returns {@link #slowest} for a replicated point; {@code hosts} is null if it had none. */
  public static Optional<String> slowestOf(Point point, List<HostUse> hosts) {
    return hosts == null
        ? Optional.empty()
        : Replication.of(point).flatMap(quorum -> new HostBottleneck(hosts, quorum).slowest());
  }

  private double responseNs(HostUse host) {
    return host.equals(leader) ? syncNs(host) : host.replyNs();
  }

  private double syncNs(HostUse host) {
    return synced ? known(host.syncNs()) : 0;
  }

  /** The probe may have met a busy moment, so no more counts than the replies leave room for. */
  private double roundTripNs(HostUse host) {
    return Math.clamp(known(host.replyNs()) - syncNs(host), 0, known(host.roundTripNs()));
  }

  private static double known(Double value) {
    return value == null ? 0 : value;
  }

  Optional<Limit> limit(double p50Ns) {
    if (fastestFirst.size() < w) {
      return Optional.empty();
    }
    HostUse pace = fastestFirst.get(w - 1);
    return quota(leader)
        .or(() -> ofHost(pace, p50Ns))
        .or(() -> processor(leader))
        .or(() -> sharedLink(pace, p50Ns))
        .or(() -> alike(pace, p50Ns));
  }

  /** A quota stretches every other time of its host, so it comes first. */
  private Optional<Limit> ofHost(HostUse host, double waitNs) {
    return quota(host)
        .or(() -> fullLink(host))
        .or(() -> disk(host, waitNs))
        .or(() -> longLink(host, waitNs))
        .or(() -> processor(host));
  }

  private static Optional<Limit> named(HostUse host, Cause cause, String evidence, String advice) {
    return Optional.of(new Limit(cause, evidence, advice, host.host()));
  }

  private double lowestOfOthers(HostUse host, List<HostUse> all, ToDoubleFunction<HostUse> value) {
    return all.stream().filter(other -> !other.equals(host)).mapToDouble(value).min().orElse(0);
  }

  private Optional<Limit> quota(HostUse host) {
    double percent = known(host.throttledPercent());
    double others = lowestOfOthers(host, fastestFirst, other -> known(other.throttledPercent()));
    return percent < Math.max(THROTTLED_PERCENT, STANDS_OUT * others)
        ? Optional.empty()
        : named(
            host,
            Cause.CPU_QUOTA,
            "A quota throttled %s for %s of the time."
                .formatted(host.host(), Quantities.percent(percent)),
            "Raise its quota.");
  }

  private Optional<Limit> processor(HostUse host) {
    return known(host.cpuPercent()) < BUSY_PERCENT
        ? Optional.empty()
        : named(
            host,
            Cause.PROCESSOR,
            "The CPUs of %s were %s busy."
                .formatted(host.host(), Quantities.percent(host.cpuPercent())),
            "Give it more CPUs, or write larger records.");
  }

  private static Optional<Limit> fullLink(HostUse host) {
    return known(host.linkPercent()) < FULL_PERCENT
        ? Optional.empty()
        : full(host, "The link to", host.linkCapacityBytesPerSecond());
  }

  /**
   * The leader's own link shows as followers that are each below the bandwidth, but not together.
   */
  private Optional<Limit> sharedLink(HostUse pace, double p50Ns) {
    if (w == 1 || followers.stream().anyMatch(follower -> follower.linkPercent() == null)) {
      return Optional.empty();
    }
    double capacity =
        followers.stream()
            .mapToDouble(it -> known(it.linkCapacityBytesPerSecond()))
            .max()
            .orElse(0);
    double percent = 100 * known(leader.linkBytesPerSecond()) / capacity;
    boolean queued = syncNs(pace) + roundTripNs(pace) < MIN_SHARE * p50Ns;
    return queued && percent >= FULL_PERCENT && percent <= SHARED_PERCENT
        ? full(leader, "The link from", capacity)
            .map(it ->
                it.withMoreEvidence("That is the sum for all followers, which probably share it."))
        : Optional.empty();
  }

  private static Optional<Limit> full(HostUse host, String link, double capacity) {
    return named(
        host,
        Cause.LINK_BANDWIDTH,
        "%s %s carried %s/s, %s of its probed %s/s."
            .formatted(
                link,
                host.host(),
                Quantities.size(Math.round(host.linkBytesPerSecond())),
                Quantities.percent(100 * host.linkBytesPerSecond() / capacity),
                Quantities.size(Math.round(capacity))),
        Limit.WIDER_LINK);
  }

  private Optional<Limit> disk(HostUse host, double waitNs) {
    double othersNs = lowestOfOthers(host, fastestFirst, this::syncNs);
    return othersNs == 0 || syncNs(host) < Math.max(MIN_SHARE * waitNs, STANDS_OUT * othersNs)
        ? Optional.empty()
        : named(
            host,
            Cause.SYNC_TIME,
            "A sync takes %s on %s, and %s on the fastest host."
                .formatted(Quantities.time(syncNs(host)), host.host(), Quantities.time(othersNs)),
            "Give it a disk like the others'.");
  }

  private Optional<Limit> longLink(HostUse host, double waitNs) {
    double roundTripNs = roundTripNs(host);
    double othersNs = lowestOfOthers(host, followers, this::roundTripNs);
    return othersNs == 0 || roundTripNs < Math.max(MIN_SHARE * waitNs, STANDS_OUT * othersNs)
        ? Optional.empty()
        : named(
            host,
            Cause.NETWORK,
            "A round trip to %s takes %s, and %s to the nearest follower."
                .formatted(host.host(), Quantities.time(roundTripNs), Quantities.time(othersNs)),
            Limit.MORE_WRITERS);
  }

  /** No host stands out, but all wait for their disks or their links. */
  private Optional<Limit> alike(HostUse pace, double p50Ns) {
    double roundTripNs = roundTripNs(pace);
    if (Math.max(roundTripNs, syncNs(pace)) < MIN_SHARE * p50Ns) {
      return Optional.empty();
    }
    return Optional.of(
        roundTripNs > syncNs(pace)
            ? Limit.ofLatency(Cause.NETWORK, "A round trip takes", roundTripNs, p50Ns)
            : Limit.ofLatency(Cause.SYNC_TIME, "The syncs take about", syncNs(pace), p50Ns));
  }

  /**
   * Says which replica is the slowest, if one stands out, and what commits cost once W no longer
   * hides it.
   */
  public Optional<String> slowest() {
    HostUse slowest = fastestFirst.getLast();
    Optional<Limit> cause = ofHost(slowest, responseNs(slowest));
    double othersNs = lowestOfOthers(slowest, followers, HostUse::replyNs);
    if (othersNs == 0 || responseNs(slowest) < STANDS_OUT * othersNs) {
      return Optional.empty();
    }
    String why = cause.map(limit -> " " + limit.evidence()).orElse("");
    String role = slowest.equals(leader) ? "replica" : "follower";
    return Optional.of(
        "The slowest %s is %s: it answers in %s, the fastest follower in %s.%s%s"
            .formatted(
                role,
                slowest.host(),
                Quantities.time(responseNs(slowest)),
                Quantities.time(othersNs),
                why,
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
