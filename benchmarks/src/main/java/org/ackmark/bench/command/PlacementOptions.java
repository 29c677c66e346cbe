package org.ackmark.bench.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Switch;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command-line options that select where replicas run and how they are connected. */
public final class PlacementOptions {
  private static final String PROCESSES = "--processes";
  private static final String NAMESPACES = "--namespaces";

  private final int here;

  @Option(
      names = PROCESSES,
      description =
          "Run N replicas on this machine, each in its own process, connected over loopback.")
  private Integer processes;

  @Option(
      names = NAMESPACES,
      description =
          "Run N replicas on this machine, each in its own network namespace. Needs root and"
              + " iproute2.")
  private Integer namespaces;

  @Mixin public HostOptions hosts = new HostOptions();

  @Option(
      names = "--bandwidth",
      paramLabel = "RATE",
      description =
          "Limit the links between network namespaces to this rate in each direction, such as"
              + " 8MiB/s.")
  List<String> bandwidths = new ArrayList<>();

  @Option(
      names = "--delay",
      paramLabel = "TIME",
      description = "Delay each message between replicas by this time, such as 1ms.")
  List<String> delays = new ArrayList<>();

  /**
   * Creates the options.
   *
   * @param here how many replicas run in this process: 1, or 0 for a client
   */
  public PlacementOptions(int here) {
    this.here = here;
  }

  public HostSource source() {
    return hosts.source();
  }

  public Optional<Hosts> hosts() {
    return source().hosts();
  }

  /** Returns where the replicas run; {@link Placement#DEFAULT} if no option says otherwise. */
  public Placement placement() {
    if (Stream.of(processes != null, namespaces != null, hosts.given()).filter(it -> it).count()
        > 1) {
      throw new UsageException(
          "--processes, --namespaces and %s are mutually exclusive; specify only one"
              .formatted(hosts.name()));
    }
    if (processes != null) {
      return Placement.PROCESSES;
    }
    if (namespaces != null) {
      return Placement.NAMESPACES;
    }
    return hosts.given() ? Placement.HOSTS : Placement.DEFAULT;
  }

  /** Returns the number of replicas; empty if no option sets it. */
  public OptionalInt replicas() {
    return switch (placement()) {
      case ONE_PROCESS, LOOPBACK -> OptionalInt.empty();
      case PROCESSES -> OptionalInt.of(OptionValues.within(PROCESSES, processes, 1, most()));
      case NAMESPACES -> OptionalInt.of(OptionValues.within(NAMESPACES, namespaces, 1, most()));
      case HOSTS -> OptionalInt.of(here + hosts().orElseThrow().hosts().size());
    };
  }

  int most() {
    return Quorum.MOST_REPLICAS - 1 + here;
  }

  /**
   * Checks that {@code n} replicas are available. The number of processes or namespaces must match
   * exactly. Surplus hosts at the end of the list are ignored.
   *
   * @param words the option that asks for {@code n} replicas, for the error message
   */
  public void require(int n, String words) {
    OptionValues.within(words + ": N", n, 1, most());
    int named = replicas().orElse(n);
    if (!hosts.given() && n != named) {
      String option = processes == null ? NAMESPACES : PROCESSES;
      throw new UsageException(
          "%s has %s replicas, but %s is %s; the two numbers must be equal"
              .formatted(words, n, option, named));
    }
    if (n > named) {
      throw new UsageException(
          "%s has %s replicas, but %s allows only %s".formatted(words, n, hosts.words(), named));
    }
  }

  /** Checks each value of the links, for a command that takes several. */
  void requireValidLinks() {
    values(bandwidths).forEach(it -> link(it, null));
    values(delays).forEach(it -> link(null, it));
  }

  private static List<String> values(List<String> typed) {
    return typed.isEmpty()
        ? List.of()
        : Change.of(String.join(",", typed), "", String.join(",", typed)).texts();
  }

  /** Returns the links, for a command that takes one value of each option. */
  public Link link() {
    return link(
        OptionValues.single("--bandwidth", bandwidths), OptionValues.single("--delay", delays));
  }

  private static Link link(String bandwidth, String delay) {
    return new Link(
        bandwidth == null || Switch.isOff(bandwidth)
            ? 0
            : OptionValues.quantity(
                "--bandwidth", bandwidth, Quantity::bytesPerSecond, "1KiB/s", "1TiB/s"),
        delay == null ? 0 : OptionValues.quantity("--delay", delay, Quantity::ns, "0ns", "10s"),
        0);
  }

  /**
   * Returns a copy of the replication with the links of the options. Fails if they place its
   * replicas elsewhere.
   *
   * @param words the option that asks for the replication, for error messages
   */
  public Replication placed(Replication asked, String words) {
    require(asked.quorum().n(), words);
    Placement placement = placement();
    if (placement != Placement.DEFAULT && asked.placement() != placement) {
      throw new UsageException(
          "%s and %s specify conflicting replica placements; use only one of them"
              .formatted(words, hosts.given() ? hosts.name() : "--" + placement.label()));
    }
    try {
      Replication placed = asked.withLink(link());
      ReplicaHosts.require(Optional.of(placed), hosts());
      return placed;
    } catch (IllegalArgumentException e) {
      throw new UsageException(words + " has " + e.getMessage(), e);
    }
  }
}
