package org.ackmark.bench.replicas;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.HostReading;
import org.ackmark.bench.replicas.node.TimedDisk;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.store.RunDirectory;

/**
 * Measures what each host does while the writers work. It asks the hosts only between the periods
 * of work, and blocks until they have answered or count as lost. Not thread-safe.
 */
public final class HostMeter {
  private final RemoteNodes nodes;
  private final ReplyTimes replies;
  private final Supplier<TimedDisk.Times> ownDisk;
  private final Function<NodeId, Long> lagRecords;
  private final Map<NodeId, Sums> sums = new LinkedHashMap<>();

  /** {@code lagRecords} returns null if the protocol has no order of records. */
  HostMeter(
      RemoteNodes nodes,
      ReplyTimes replies,
      Supplier<TimedDisk.Times> ownDisk,
      Function<NodeId, Long> lagRecords) {
    this.nodes = nodes;
    this.replies = replies;
    this.ownDisk = ownDisk;
    this.lagRecords = lagRecords;
    nodes.all().forEach(node -> sums.put(node, new Sums()));
  }

  /** The differences of one host's counters over all periods of work. */
  private static final class Sums {
    HostReading first; // null before the first period
    HostReading last;
    boolean restarted;
    long syncs;
    long syncNs;
    long writeNs;
    long cpuNs;
    long throttledNs;
    Long lagRecords;
    ReplyTimes.Sums replies = ReplyTimes.Sums.NONE;

    void add(HostReading reading, int sign) {
      first = first == null ? reading : first;
      last = reading;
      restarted |= reading.process() != first.process();
      syncs += sign * reading.disk().syncs();
      syncNs += sign * reading.disk().syncNs();
      writeNs += sign * reading.disk().writeNs();
      cpuNs += reading.cpuNs() == null ? 0 : sign * reading.cpuNs();
      throttledNs += sign * reading.throttledNs();
    }
  }

  /** Call it just before the writers start. */
  public void resume() throws InterruptedException {
    addFollowers(-1);
    addLeader(-1);
  }

  /** Call it just after the writers have stopped. */
  public void pause() throws InterruptedException {
    addLeader(1); // first, because lagging followers go on while they are asked
    addFollowers(1);
  }

  private void addLeader(int sign) {
    for (NodeId node : nodes.elsewhere()) {
      Sums of = sums.get(node);
      of.replies = of.replies.plus(replies.of(node), sign);
      of.lagRecords = lagRecords.apply(node);
    }
    sums.get(nodes.here()).add(HostReading.now(ownDisk.get()), sign);
  }

  private void addFollowers(int sign) throws InterruptedException {
    for (NodeId node : nodes.elsewhere()) {
      if (nodes.askUnlessLost(node, new ControlMessage.ReadUse()).orElse(null)
          instanceof ControlMessage.Used used) {
        sums.get(node).add(used.reading(), sign);
      }
    }
  }

  /**
   * Returns a row for each host, the leader first.
   *
   * @param activeNs the length of all periods of work
   * @param forecast null if the hosts were not probed
   */
  public List<HostUse> finish(long activeNs, Forecast forecast) {
    List<HostUse> rows = new ArrayList<>();
    sums.forEach((node, of) -> {
      Optional<String> problem =
          nodes
              .problem(node)
              .or(() -> Optional.of("was restarted").filter(_ -> of.restarted))
              .or(() -> Optional.of("was not measured").filter(_ -> of.last == null));
      Long probedNs = forecast == null ? null : forecast.hostP50Ns().get(node);
      rows.add(
          problem
              .map(text -> HostUse.lost(node.name(), text))
              .orElseGet(() -> row(node, of, (double) Math.max(1, activeNs), probedNs)));
    });
    return rows;
  }

  private HostUse row(NodeId node, Sums of, double activeNs, Long probedNs) {
    long bytes =
        node.equals(nodes.here())
            ? sums.values().stream().mapToLong(each -> each.replies.bytes()).sum()
            : of.replies.bytes();
    // A follower that is too far behind to answer anything has waited for all of the time at least.
    Double replyNs =
        node.equals(nodes.here())
                || (of.replies.replies() == 0 && (of.lagRecords == null || of.lagRecords == 0))
            ? null
            : (Double)
                (of.replies.replies() == 0
                    ? activeNs
                    : (double) of.replies.replyNs() / of.replies.replies());
    return new HostUse(
        node.name(),
        null,
        of.syncs == 0 ? null : (double) of.syncNs / of.syncs,
        Math.min(100, 100 * (of.syncNs + of.writeNs) / activeNs),
        replyNs,
        probedNs == null ? null : probedNs.doubleValue(),
        of.lagRecords == null ? null : of.lagRecords.doubleValue(),
        1e9 * bytes / activeNs,
        null,
        null,
        of.last.cpuNs() == null ? null : Math.min(of.last.cpus(), of.cpuNs / activeNs),
        of.last.cpus(),
        Math.min(100, 100 * of.throttledNs / activeNs),
        null);
  }

  /** Adds what a run has stored about its links. */
  public static List<HostUse> withLinks(List<HostUse> hosts, RunDirectory run) {
    if (hosts.isEmpty()) {
      return hosts;
    }
    MeasuredRoutes routes = MeasuredRoutes.read(run);
    List<HostUse> all = new ArrayList<>(hosts);
    all.set(0, hosts.getFirst().withLinkCapacityBytesPerSecond(routes.togetherBytesPerSecond()));
    for (MeasuredRoutes.ToHost to : routes.routes()) {
      Double capacity = to.atLeast() ? null : Double.valueOf((double) to.route().bytesPerSecond());
      all.replaceAll(host ->
          host.host().equals(to.node())
              ? host.withLink(capacity, (double) to.route().roundTripNs())
                  .withNetworkInterface(to.networkInterface())
              : host);
    }
    return all;
  }
}
