package org.ackmark.results.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one host of a replicated log did during a measurement. A field is absent if it was not
 * measured. Since 1.4. Immutable.
 *
 * @param host the name of the host's replica; the leader is the first in a list
 * @param problem why the host took no part, or only for some of the time
 * @param syncNs the mean time of its log's syncs
 * @param diskBusyPercent the share of the time that its log spent in writes and syncs
 * @param replyNs the mean time from a request of the leader to this follower's reply
 * @param probedNs the median time in which it received and synced all records in flight, without a
 *     log
 * @param lagRecords by how many records it was behind the leader at the end
 * @param linkBytesPerSecond the requests that this follower answered; for the leader, their sum
 * @param linkCapacityBytesPerSecond the probed bandwidth from the leader to this follower; for the
 *     leader, to all followers at once. Absent if the probe could not fill the link
 * @param roundTripNs the probed round trip of that link while it was idle
 * @param usedCpus the mean number of CPUs that its process kept busy
 * @param cpus the number of CPUs that its process may use, by a quota or else by the hardware
 * @param throttledPercent the time for which a CPU quota held its process back, of the measured
 *     time
 * @param networkInterface the leader's interface towards this follower. Since 1.10
 */
@RecordBuilder
public record HostUse(
    String host,
    String problem,
    Double syncNs,
    Double diskBusyPercent,
    Double replyNs,
    Double probedNs,
    Double lagRecords,
    Double linkBytesPerSecond,
    Double linkCapacityBytesPerSecond,
    Double roundTripNs,
    Double usedCpus,
    Double cpus,
    Double throttledPercent,
    String networkInterface)
    implements HostUseBuilder.With {
  public HostUse {
    Checks.text("host", host);
  }

  /** Returns the row of a host that could not be measured. */
  public static HostUse lost(String host, String problem) {
    return HostUseBuilder.builder().host(host).problem(problem).build();
  }

  public HostUse withLink(Double capacityBytesPerSecond, double idleRoundTripNs) {
    return with()
        .linkCapacityBytesPerSecond(capacityBytesPerSecond)
        .roundTripNs(idleRoundTripNs)
        .build();
  }

  /** Returns the used share of the link's bandwidth; null if one of them is not known. */
  public Double linkPercent() {
    return linkBytesPerSecond == null
            || linkCapacityBytesPerSecond == null
            || linkCapacityBytesPerSecond <= 0
        ? null
        : 100 * linkBytesPerSecond / linkCapacityBytesPerSecond;
  }

  /** Returns the used share of its CPUs; null if that is not known. */
  public Double cpuPercent() {
    return usedCpus == null || cpus == null || cpus <= 0 ? null : 100 * usedCpus / cpus;
  }

  /**
   * Returns whether this follower lacked a tenth of a window's records at its end, beyond what is
   * on its way over the link and the disk.
   */
  public boolean fellBehind(long ratePerSecond, long windowNs) {
    double onTheWayNs =
        2
            * (Objects.requireNonNullElse(roundTripNs, 0.0)
                + Objects.requireNonNullElse(syncNs, 0.0));
    return lagRecords != null && 1e9 * lagRecords / ratePerSecond > windowNs / 10.0 + onTheWayNs;
  }

  /** Says which hosts were missing from any of these measurements; empty if none was. */
  public static Optional<String> lostIn(List<Observation> observations) {
    return problems(medians(observations));
  }

  /** Says which hosts were missing; empty if none was. */
  public static Optional<String> problems(List<HostUse> hosts) {
    List<String> problems =
        hosts.stream()
            .filter(it -> it.problem != null)
            .map(it -> it.host + " " + it.problem)
            .toList();
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  /**
   * Returns a row for each host, with the medians of the observations that have the host's values.
   */
  public static List<HostUse> medians(List<Observation> observations) {
    List<HostUse> all =
        observations.stream()
            .filter(observation -> observation.hosts() != null)
            .flatMap(observation -> observation.hosts().stream())
            .toList();
    return Groups.by(all, HostUse::host).values().stream().map(HostUse::median).toList();
  }

  private static HostUse median(List<HostUse> all) {
    return new HostUse(
        all.getFirst().host,
        all.stream().map(HostUse::problem).filter(Objects::nonNull).findFirst().orElse(null),
        median(all, HostUse::syncNs),
        median(all, HostUse::diskBusyPercent),
        median(all, HostUse::replyNs),
        median(all, HostUse::probedNs),
        median(all, HostUse::lagRecords),
        median(all, HostUse::linkBytesPerSecond),
        median(all, HostUse::linkCapacityBytesPerSecond),
        median(all, HostUse::roundTripNs),
        median(all, HostUse::usedCpus),
        median(all, HostUse::cpus),
        median(all, HostUse::throttledPercent),
        all.stream()
            .map(HostUse::networkInterface)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null));
  }

  private static Double median(List<HostUse> all, Function<HostUse, Double> field) {
    return Quartiles.medianOf(all.stream().filter(it -> field.apply(it) != null).toList(), field);
  }
}
