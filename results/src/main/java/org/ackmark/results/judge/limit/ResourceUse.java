package org.ackmark.results.judge.limit;

import static org.ackmark.results.judge.limit.HostBottleneck.known;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.limit.NetworkUse.Link;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;

/**
 * What a measurement used of the resources that its commits wait for. It is the input of the {@link
 * ResourceRule} rule. Immutable.
 *
 * @param cpus the measuring machine, and the follower that sets the pace if there is one
 * @param disk the disk of the replica that sets the pace
 * @param slowDiskHost its host, if that disk is much slower than another's; else null
 * @param commitNs the time of a commit: the mean at saturation, and otherwise the median
 */
record ResourceUse(
    Observation window,
    List<CpuUse> cpus,
    DiskUse disk,
    String slowDiskHost,
    NetworkUse network,
    double commitNs) {

  /** An open loop is saturated if it missed its rate, or achieves less than this share of it. */
  private static final double KEPT_RATE = 0.95;

  private static final double MIN_SPARE_CORES = 0.5;
  private static final int MAX_ADVISED_SHARDS = 16;

  static ResourceUse of(Observation window) {
    ResourceUse local = local(window, commitNs(window));
    return HostBottleneck.in(window)
        .flatMap(hosts -> hosts.pace().map(pace -> local.waitingFor(pace, hosts)))
        .orElse(local);
  }

  /** Returns the use of the measuring machine, by commits that take this long. */
  static ResourceUse local(Observation window, double commitNs) {
    return new ResourceUse(
        window,
        List.of(here(window)),
        DiskUse.of(window),
        null,
        NetworkUse.emulated(window),
        commitNs);
  }

  /** Returns the use by commits that wait for this host. */
  ResourceUse waitingFor(HostUse host, HostBottleneck hosts) {
    boolean far = !host.equals(hosts.leader());
    int copies = Replication.of(window.point()).map(Replication::replicas).orElse(1);
    double bytes = known(window.cost().bytesPerCommit()) * known(window.cost().commitsPerSecond());
    List<Link> links =
        Stream.of(Link.of(host, false), Link.of(hosts.leader(), true))
            .flatMap(Optional::stream)
            .filter(_ -> far)
            .toList();
    return new ResourceUse(
        window,
        far ? List.of(cpus.getFirst(), CpuUse.of(host)) : cpus,
        far ? disk.on(host, bytes / copies) : disk,
        hosts.hasSlowDisk(host) ? host.host() : null,
        new NetworkUse(
            links,
            far ? hosts.roundTripNs(host) + network.roundTripNs() : 0,
            hosts.isFar(host) ? host.host() : null),
        commitNs);
  }

  private static CpuUse here(Observation window) {
    double cores = Metric.CORES.of(window).orElse(0);
    double thread = Metric.GENERATOR_CPU_NS.of(window).orElse(0) / window.durationNs();
    List<HostUse> hosts = window.hosts() == null ? List.of() : window.hosts();
    double used =
        Math.max(
            thread,
            hosts.isEmpty()
                ? cores - Metric.SPARE_CORES.of(window).orElse(cores)
                : known(hosts.getFirst().usedCpus()));
    // CPUs that other programs keep busy do not limit a log that hardly needs them.
    double ofAll = Math.max(used, hosts.stream().mapToDouble(it -> known(it.usedCpus())).sum());
    double busy = Math.min(Metric.BUSY_CORES.of(window).orElse(0), 2 * ofAll);
    return new CpuUse(
        hosts.isEmpty() ? null : hosts.getFirst().host(),
        cores,
        used,
        busy,
        thread,
        Metric.THROTTLED_CORES.of(window).orElse(0));
  }

  static boolean isSaturated(Observation window) {
    double inTransit =
        Metric.FASTEST_RESPONSE_NS.of(window).orElse(0) / Math.max(1, window.durationNs());
    return window.point().offeredPerSecond() == 0
        || window.status() == Status.MISSED
        || Metric.ACHIEVED_PER_SECOND.of(window).orElse(0)
            < KEPT_RATE * (1 - inTransit) * Metric.OFFERED_PER_SECOND.of(window).orElse(0);
  }

  /** By Little's law. Reads take the writers' time too, so then only the median is known. */
  private static double commitNs(Observation window) {
    boolean allCommit = isSaturated(window) && Metric.GETS_PER_SECOND.of(window).isEmpty();
    return allCommit || window.latency().p50Ns() == null
        ? 1e9 * window.point().writers() / Math.max(1e-9, known(window.cost().commitsPerSecond()))
        : Math.max(1, window.latency().p50Ns());
  }

  /** Returns the most of a commit's time that can be work on a CPU; 0 below saturation. */
  double cpuShare() {
    // The CPU time that a given rate takes says nothing about why each commit waits.
    return isSaturated(window) ? usedCpus() : 0;
  }

  private double usedCpus() {
    return cpus.stream().mapToDouble(CpuUse::used).sum();
  }

  /** Returns the share of a commit's time in which it may have waited for the disk. */
  double diskShare() {
    if (window.point().guarantee() == Guarantee.POWER_LOSS) {
      // At a given rate, a commit waits for its own sync, and for the one in progress if there is
      // any.
      return isSaturated(window)
          ? Math.max(disk.busyShare(), disk.syncNs() / commitNs)
          : (1 + disk.busyShare()) * disk.syncNs() / commitNs;
    }
    // A disk that works in the background holds commits up only while they stall, or nothing runs.
    double stalled = 1 - Metric.P50_NS.of(window).orElse(commitNs) / commitNs;
    double held = Math.min(Math.max(stalled, 1 - usedCpus()), 1 - cpus.getFirst().busiestThread());
    return Math.clamp(held, 0, disk.busyShare());
  }

  /** Returns for how many shards there are cores and writers; 0 if more would not help. */
  int mostShards() {
    Point point = window.point();
    double spare = cpus.getFirst().spare();
    int most =
        Integer.highestOneBit(
            Math.min(
                point.writers() / 2,
                point.shards() * (int) Math.clamp(1 + spare, 2, MAX_ADVISED_SHARDS)));
    boolean canShard =
        spare >= MIN_SPARE_CORES
            && most > point.shards()
            && Replication.of(point).isEmpty()
            && (point.shards() > 1 || !window.ofThirdParty());
    return canShard ? most : 0;
  }
}
