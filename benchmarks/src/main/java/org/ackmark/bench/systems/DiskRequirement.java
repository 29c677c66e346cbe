package org.ackmark.bench.systems;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.model.Slo;

/**
 * The latency and throughput that a disk must achieve to pass {@code ackmark check}. Immutable.
 *
 * @param slo the latency limits for a write plus its sync
 * @param published the vendor's requirements, which apply unless the user gave latency limits
 */
record DiskRequirement(
    Optional<Slo> slo, OptionalLong ratePerSecond, Optional<StorageSystem.Requirement> published) {

  /** Returns the user's requirements. If they have no bounds, the system's published ones apply. */
  static DiskRequirement of(
      Optional<Slo> slo, OptionalLong ratePerSecond, Optional<StorageSystem> system) {
    Optional<StorageSystem.Requirement> published =
        system.map(StorageSystem::requires).filter(each -> slo.isEmpty());
    return new DiskRequirement(
        slo.or(() -> published.map(each -> SloParser.parse(each.slo()))), ratePerSecond, published);
  }

  /** Returns the minimum rate of writes with a sync, one after another. */
  Optional<Integer> syncsPerSecond() {
    return published.map(StorageSystem.Requirement::syncsPerSecond);
  }

  boolean empty() {
    return slo.isEmpty() && ratePerSecond.isEmpty();
  }

  @Override
  public String toString() {
    Stream<String> rate = ratePerSecond.stream().mapToObj(each -> each + "/s");
    Stream<String> syncs = syncsPerSecond().stream().map(each -> each + " syncs a second");
    return Stream.of(slo.stream().map(Slo::toString), syncs, rate)
        .flatMap(each -> each)
        .collect(Collectors.joining(", "));
  }
}
