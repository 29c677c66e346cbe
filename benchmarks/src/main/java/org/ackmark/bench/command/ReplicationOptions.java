package org.ackmark.bench.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.quorum.Quorum;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * Command-line options that configure replication (quorum, acknowledgement level, protocol, faults)
 * for the logs and stores being measured.
 */
public final class ReplicationOptions {

  @Option(
      names = "--quorum",
      paramLabel = "N/R/W",
      split = ",",
      description =
          "Replicate the logs and stores: N replicas with read quorum R and write quorum W, such as"
              + " 3/2/2; repeatable.")
  private List<String> quorums = new ArrayList<>();

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      split = ",",
      description =
          "Durability level at which a replica acknowledges a write (received, written or synced);"
              + " repeatable.")
  private List<String> levels = new ArrayList<>();

  @Option(
      names = "--protocol",
      split = ",",
      description =
          "Replication protocol: log or, for key-value stores, also abd, lww, ratis or etcd;"
              + " repeatable.")
  private List<String> protocols = new ArrayList<>();

  @Mixin private EngineOption engine;
  @Mixin private PlacementOptions places = new PlacementOptions(1);
  @Mixin private ZoneOptions zones = new ZoneOptions();

  @Option(
      names = "--failures",
      paramLabel = "WHICH",
      description =
          "Outages to measure: zone or none. 'zone' adds measurements during the worst single-zone"
              + " outage (default: zone in the profile quorum-zones, else none).")
  private String failures;

  @Option(
      names = "--sync",
      split = ",",
      description =
          "When Apache Ratis syncs its log: forced, async-flush, unsafe-flush or in-memory;"
              + " repeatable.")
  private List<String> syncs = new ArrayList<>();

  @Option(
      names = "--reads",
      split = ",",
      description =
          "How Apache Ratis reads: linearizable (the leader first confirms with a majority) or"
              + " default (no confirmation); repeatable. Applies to the store-get and store-mix"
              + " benchmarks.")
  private List<String> reads = new ArrayList<>();

  @Option(
      names = "--hedging",
      paramLabel = "WHEN",
      split = ",",
      description =
          "How soon an abd or lww read queries replicas beyond its read quorum: immediately (off),"
              + " after a delay such as 2ms, or after a percentile of recent response times such as"
              + " p95; repeatable (see profile quorum-hedging).")
  private List<String> hedgings = new ArrayList<>();

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description = "Drop this percentage of the messages between replicas.")
  private String loss;

  @Option(
      names = "--fault",
      split = ",",
      description =
          "State of the last replica during the measurement: slow, down or back (restarted);"
              + " repeatable.")
  private List<String> faults = new ArrayList<>();

  /**
   * Hides the options for stores and faults from the help of a command that measures only steady
   * logs. They are still parsed, so that the command can say why it refuses them.
   */
  public static final class OnlySteadyLogs implements IModelTransformer {
    private static final List<String> HIDDEN =
        List.of("--protocol", "--engine", "--sync", "--reads", "--hedging", "--fault");

    @Override
    public CommandSpec transform(CommandSpec command) {
      for (String name : HIDDEN) {
        OptionSpec option = command.findOption(name);
        command.remove(option).addOption(option.toBuilder().hidden(true).build());
      }
      return command;
    }
  }

  public HostSource source() {
    return places.source();
  }

  public Optional<Hosts> hosts() {
    return places.hosts();
  }

  /**
   * Returns the options, and the replication in a {@code --tuned} file, as changes to the profile's
   * keys.
   *
   * @param majorities whether hosts or processes without {@code --quorum} mean the majorities of
   *     three, five and all replicas, and not every W of all replicas
   */
  public List<String> overrides(TunedOption tuned, boolean majorities) {
    Optional<Replication> replication = tuned.replication();
    if (replication.isPresent()) {
      if (!quorums.isEmpty() || !levels.isEmpty()) {
        throw new UsageException(
            "--tuned already sets the quorum and acknowledgement level; omit --quorum and --level");
      }
      Quorum quorum = replication.get().quorum();
      quorums = List.of("%s/%s/%s".formatted(quorum.n(), quorum.r(), quorum.w()));
      levels = List.of(quorum.level().name().toLowerCase(Locale.ROOT));
    }
    return overrides(majorities);
  }

  private List<String> overrides(boolean majorities) {
    List<String> overrides = new ArrayList<>();
    OptionalInt replicas = places.replicas();
    Optional<Zones> zoned = zones.zones(places.hosts);
    if (replicas.isPresent()) {
      maxReplicas().ifPresent(n -> places.require(n, "--quorum " + String.join(",", quorums)));

      add(overrides, "placement", List.of(places.placement().label()));
    }
    add(
        overrides,
        "quorum",
        quorums.isEmpty() ? impliedQuorums(replicas, zoned, majorities) : quorums);
    add(overrides, "zones", zones.source(places.hosts).stream().toList());
    add(overrides, "leader", zoned.map(zones::leader).orElseGet(zones::leader).stream().toList());
    add(overrides, "failures", given(failures));
    add(overrides, "fault", faults);
    places.link(); // checks the next two
    add(overrides, "bandwidth", given(places.bandwidth));
    add(overrides, "delay", given(places.delay));
    add(overrides, "loss", given(loss));
    add(overrides, "level", levels);
    add(overrides, "sync", syncs);
    add(overrides, "reads", reads);
    add(overrides, "hedging", hedgings);
    add(overrides, "protocol", engine.protocol().map(this::only).orElse(protocols));
    return overrides;
  }

  private boolean hasZones() {
    return zones.source(places.hosts).isPresent();
  }

  /** Returns whether an engine was named. */
  public boolean hasEngine() {
    return engine.protocol().isPresent();
  }

  /** Returns the profile for the engine or the zones that were named; empty if none were. */
  public Optional<String> profile() {
    return engine
        .protocol()
        .map(_ -> "quorum-ratis")
        .or(() -> Optional.of("quorum-zones").filter(_ -> hasZones()));
  }

  private List<String> only(Protocol ofEngine) {
    if (!protocols.isEmpty()) {
      throw new UsageException("--engine and --protocol both choose the protocol: use one");
    }
    return List.of(ofEngine.label());
  }

  private OptionalInt maxReplicas() {
    return quorums.stream()
        .mapToInt(text -> OptionValues.read("--quorum", text, Replication.Numbers::parse).n())
        .max();
  }

  /** If any W survives the failure of each zone, then a majority does. */
  private static List<String> impliedQuorums(
      OptionalInt replicas, Optional<Zones> zoned, boolean majorities) {
    if (zoned.isPresent()) {
      int n = replicas.orElse(zoned.get().replicas());
      return List.of(everyW(n).get(n / 2));
    }
    if (majorities && replicas.isPresent()) {
      return IntStream.of(3, 5, replicas.getAsInt())
          .filter(n -> n <= replicas.getAsInt())
          .distinct()
          .mapToObj(n -> everyW(n).get(n / 2))
          .toList();
    }
    return replicas.isPresent() ? everyW(replicas.getAsInt()) : List.of();
  }

  private static List<String> everyW(int replicas) {
    return IntStream.rangeClosed(1, replicas)
        .mapToObj(w -> "%s/%s/%s".formatted(replicas, replicas - w + 1, w))
        .toList();
  }

  private static List<String> given(String value) {
    return value == null ? List.of() : List.of(value);
  }

  private static void add(List<String> overrides, String key, List<String> values) {
    if (!values.isEmpty()) {
      overrides.add("workloads." + key + "=" + String.join(",", values));
    }
  }
}
