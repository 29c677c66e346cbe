package org.ackmark.results.show.table;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.MachineLines;
import org.ackmark.results.model.environment.NetworkInterface;
import org.ackmark.results.store.RunDirectory;

/** Says in one line where a table was measured, so that it can be understood by itself. */
public final class MachineLine {

  /** A link carries this share of its nominal speed at least, after the headers. */
  private static final double USUAL_PAYLOAD = 0.8;

  private MachineLine() {}

  /** Returns the line of a stored run; empty if it is null, or its environment can't be read. */
  public static Optional<String> in(Path run, List<Observation> observations) {
    try {
      return Optional.ofNullable(run)
          .map(it -> of(RunDirectory.open(it).environment(), observations));
    } catch (ResultsException e) {
      return Optional.empty(); // the report and the printout name the file
    }
  }

  static String of(Environment machine, List<Observation> observations) {
    Double syncNs =
        Quartiles.medianOf(
            observations.stream().filter(it -> it.probeBeforeP50Ns() != null).toList(),
            Observation::probeBeforeP50Ns);
    double cores =
        observations.stream()
            .flatMapToDouble(it -> Metric.CORES.of(it).stream())
            .min()
            .orElse(machine.cpu().threads());
    return MachineLines.onOneLine(
        Phrases.joined(
            " · ",
            Phrases.joined(
                ", ", disk(machine), syncNs == null ? "" : "sync " + Quantities.time(syncNs)),
            machine.targets().isEmpty() ? "" : machine.targets().getFirst().fileSystem(),
            Quantities.plain(cores) + (cores == 1 ? " core" : " cores"),
            network(machine, HostUse.medians(observations))));
  }

  private static String disk(Environment machine) {
    List<Device> stack =
        machine.targets().isEmpty() ? List.of() : machine.targets().getFirst().devices();
    return stack.isEmpty()
        ? "unknown disk"
        : "disk " + Objects.requireNonNullElse(stack.getLast().model(), stack.getLast().name());
  }

  private static String network(Environment machine, List<HostUse> hosts) {
    List<Double> tripsNs =
        hosts.stream().map(HostUse::roundTripNs).filter(Objects::nonNull).sorted().toList();
    if (tripsNs.isEmpty()) {
      return "";
    }
    List<String> names =
        hosts.stream().map(HostUse::networkInterface).filter(Objects::nonNull).distinct().toList();
    boolean alike = tripsNs.getLast() < 2 * tripsNs.getFirst();
    return Phrases.joined(
        ", ",
        Phrases.joined(" ", String.join(" and ", names), speed(machine, names, hosts)),
        "round trip "
            + (alike ? "" : Quantities.time(tripsNs.getFirst()) + " to ")
            + Quantities.time(tripsNs.getLast()));
  }

  /** Returns the nominal speed, and the probed one if something narrower lies on the way. */
  private static String speed(Environment machine, List<String> names, List<HostUse> hosts) {
    double nominal =
        machine.networkInterfaces().stream()
            .filter(it -> names.contains(it.name()))
            .map(NetworkInterface::speedMbps)
            .filter(Objects::nonNull)
            .collect(Collectors.summingDouble(mbit -> mbit * 1e6 / 8));
    boolean filled =
        hosts.stream()
            .filter(it -> it.roundTripNs() != null)
            .allMatch(it -> it.linkCapacityBytesPerSecond() != null);
    double probed =
        hosts.stream()
            .map(HostUse::linkCapacityBytesPerSecond)
            .filter(it -> filled && it != null)
            .reduce(0.0, Math::max);
    if (probed == 0 || (nominal > 0 && probed >= USUAL_PAYLOAD * nominal)) {
      return nominal == 0 ? "" : Quantities.bitRate(nominal);
    }
    return nominal == 0
        ? Quantities.bitRate(probed)
        : "%s (%s measured)".formatted(Quantities.bitRate(nominal), Quantities.bitRate(probed));
  }
}
