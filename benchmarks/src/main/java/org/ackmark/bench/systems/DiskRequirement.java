package org.ackmark.bench.systems;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Slo;

/**
 * The requirements for a disk. Immutable.
 *
 * @param slo bounds for the time of a write and its sync
 * @param source source of the bounds, unless the user gave them
 */
record DiskRequirement(Optional<Slo> slo, OptionalLong ratePerSecond, Optional<String> source) {

  /** Returns the user's requirements. If they have no bounds, the system's published ones apply. */
  static DiskRequirement of(
      Optional<Slo> slo, OptionalLong ratePerSecond, Optional<StorageSystem> system) {
    Optional<StorageSystem.Requirement> published =
        system.map(StorageSystem::requires).filter(each -> slo.isEmpty());
    return new DiskRequirement(
        slo.or(() -> published.map(each -> Slo.parse(each.slo()))),
        ratePerSecond,
        published.map(StorageSystem.Requirement::source));
  }

  boolean empty() {
    return slo.isEmpty() && ratePerSecond.isEmpty();
  }

  @Override
  public String toString() {
    Stream<String> rate = ratePerSecond.stream().mapToObj(each -> each + "/s");
    return Stream.concat(slo.stream().map(Slo::toString), rate).collect(Collectors.joining(", "));
  }
}
