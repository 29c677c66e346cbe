package org.ackmark.bench.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.ReplicationReader;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.quorum.Quorum;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Command-line options that configure replication (quorum, acknowledgement level, protocol, faults)
 * for the logs and stores being measured.
 */
public final class ReplicationOptions {
  /** The keys of a workload that the options of the same names set as they are. */
  private static final List<String> KEYS =
      List.of(
          "quorum level protocol leader failures fault bandwidth delay loss sync reads hedging"
              .split(" "));

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--quorum",
      paramLabel = "QUORUM",
      split = ",",
      description =
          "Replicate, such as '2 of 3', or 3 for a majority of 3; repeatable. The value none is"
              + " unreplicated. N/R/W, such as 3/2/2, also sets a read quorum.")
  private List<String> quorums = new ArrayList<>();

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      split = ",",
      description =
          "When a replica acknowledges a write: received, written, synced, or own for when the"
              + " unreplicated log would; repeatable (default: own, unless the profile sets"
              + " levels).")
  List<String> levels;

  @Option(
      names = "--protocol",
      split = ",",
      description =
          "Replication protocol: log or, for key-value stores, also abd, lww, ratis or etcd;"
              + " repeatable.")
  List<String> protocols;

  @Mixin private EngineOption engine;
  @Mixin private PlacementOptions places = new PlacementOptions(1);
  @Mixin private LoopbackOption loopback = new LoopbackOption();
  @Mixin private ZoneOptions zones = new ZoneOptions();

  @Option(
      names = "--failures",
      paramLabel = "WHICH",
      description =
          "Outages to measure: zone or none. 'zone' adds measurements during the worst single-zone"
              + " outage (default: zone in the profile quorum-zones, else none).")
  String failures;

  @Option(
      names = "--sync",
      split = ",",
      description =
          "When Apache Ratis syncs its log: forced, async-flush, unsafe-flush or in-memory;"
              + " repeatable.")
  List<String> syncs;

  @Option(
      names = "--reads",
      split = ",",
      description =
          "How Apache Ratis reads: linearizable (the leader first confirms with a majority) or"
              + " default (no confirmation); repeatable. Applies to the store-get and store-mix"
              + " benchmarks.")
  List<String> reads;

  @Option(
      names = "--hedging",
      paramLabel = "WHEN",
      split = ",",
      description =
          "How soon an abd or lww read queries replicas beyond its read quorum: immediately (off),"
              + " after a delay such as 2ms, or after a percentile of recent response times such as"
              + " p95; repeatable (see profile quorum-hedging).")
  List<String> hedgings;

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description = "Drop this percentage of the messages between replicas.")
  List<String> losses;

  @Option(
      names = "--fault",
      split = ",",
      description =
          "Give one follower a fault after a third of each measurement: slow (its disk is delayed"
              + " by 20 ms), down (killed), back (killed and restarted) or none; repeatable.")
  List<String> faults;

  /** A command may ask for its changes several times. */
  private boolean placementNoted;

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

  /**
   * Returns the options, and the replication in a {@code --tuned} file, as changes to the profile's
   * keys.
   *
   * @param majorities whether hosts or processes without {@code --quorum} mean the majorities of
   *     three, five and all replicas, and not every W of all replicas
   */
  public List<Change> changes(TunedOption tuned, boolean majorities) {
    TypedOptions typed = new TypedOptions(command);
    List<Change> changes = new ArrayList<>();
    Optional<Quorum> ofFile = tuned.replication().map(Replication::quorum);
    if (ofFile.isPresent()) {
      if (typed.has("--quorum") || typed.has("--level")) {
        throw new UsageException(
            "--tuned already sets the quorum and acknowledgement level; omit --quorum and --level");
      }
      Quorum quorum = ofFile.get();
      quorums = List.of("%s/%s/%s".formatted(quorum.n(), quorum.r(), quorum.w()));
      changes.add(Change.ofWorkloads(typed.quoted("--tuned"), "quorum", quorums.getFirst()));
      changes.add(Change.ofWorkloads(typed.quoted("--tuned"), "level", Label.of(quorum.level())));
      notePlacement(tuned.replication().orElseThrow(), typed);
    }
    changes.addAll(ofPlaces(typed, majorities));
    for (String key : KEYS) {
      typed
          .text("--" + key)
          .ifPresent(
              text -> changes.add(Change.ofWorkloads(typed.quoted("--" + key), key, text.strip())));
    }
    if (engine.protocol().isPresent()) {
      if (typed.has("--protocol")) {
        typed.refuse("and --protocol both choose the protocol: use one", "--engine");
      }
      changes.add(Change.ofWorkloads(typed.quoted("--engine"), "protocol", Protocol.RATIS.label()));
    }
    return changes;
  }

  /** The file names no hosts or links, so its placement can't be applied, only pointed out. */
  private void notePlacement(Replication tuned, TypedOptions typed) {
    String add = "to place them as they were tuned, add ";
    String advice =
        switch (tuned.placement()) {
          case ONE_PROCESS -> "they were tuned without TCP, so repeat ackmark tune";
          case LOOPBACK -> "";
          case PROCESSES -> add + "--processes or --zones";
          case NAMESPACES -> add + "--namespaces";
          case HOSTS -> add + "--ssh or --hosts";
        };
    boolean placed =
        places.replicas().isPresent() || typed.first("--zones", LoopbackOption.NAME).isPresent();
    if (!advice.isEmpty() && tuned.quorum().n() > 1 && !placed && !placementNoted) {
      placementNoted = true;
      typed.note("--tuned sets the quorum, but not where the replicas run: " + advice);
    }
  }

  /** Returns where the replicas run, and the quorums that follow from it if none is given. */
  private List<Change> ofPlaces(TypedOptions typed, boolean majorities) {
    List<Change> changes = new ArrayList<>();
    OptionalInt replicas = places.replicas();
    List<Zones> zoned = zones.zones(places.hosts);
    if (!zoned.isEmpty()) {
      var _ = zones.leaders(zoned); // checks the option
    }
    places.requireValidLinks();
    String place =
        typed.quoted(
            typed.first("--processes", "--namespaces", "--ssh", "--hosts").orElse("--zones"));
    if (replicas.isPresent()) {
      String asking = typed.quoted(typed.first("--quorum").orElse("--tuned"));
      maxReplicas().ifPresent(n -> places.require(n, asking));
      changes.add(Change.ofWorkloads(place, "placement", places.placement().label()));
    }
    if (loopback.applies(typed)) {
      changes.add(Change.ofWorkloads(LoopbackOption.NAME, "placement", Placement.LOOPBACK.label()));
    }
    List<String> implied = impliedQuorums(replicas, zoned, majorities);
    if (quorums.isEmpty() && !implied.isEmpty()) {
      changes.add(Change.ofWorkloads(place, "quorum", String.join(",", implied)));
    }
    String zoning = typed.quoted(typed.first("--zones").orElse("--hosts"));
    zones
        .source(places.hosts)
        .ifPresent(it -> changes.add(Change.ofWorkloads(zoning, "zones", it)));
    return changes;
  }

  /**
   * Returns the profile for the engine, the zones or the faults that were named; empty if none
   * were.
   */
  public Optional<String> profile() {
    return engine
        .protocol()
        .map(_ -> "quorum-ratis")
        .or(() -> zones.source(places.hosts).map(_ -> "quorum-zones"))
        .or(() -> Optional.of("quorum-faults").filter(_ -> needsProcesses()));
  }

  private boolean needsProcesses() {
    return faults != null
        && !faults.stream().allMatch("none"::equalsIgnoreCase)
        && places.replicas().isEmpty();
  }

  private OptionalInt maxReplicas() {
    return quorums.stream()
        .flatMap(
            text -> OptionValues.read("--quorum", text, ReplicationReader::quorumOrNone).stream())
        .mapToInt(Replication.Numbers::n)
        .max();
  }

  /** If any W survives the failure of each zone, then a majority does. */
  private static List<String> impliedQuorums(
      OptionalInt replicas, List<Zones> zoned, boolean majorities) {
    if (!zoned.isEmpty()) {
      return zoned.stream()
          .map(it -> Integer.toString(replicas.orElse(it.replicas())))
          .distinct()
          .toList();
    }
    int n = replicas.orElse(0);
    return majorities && n > 0
        ? Stream.of(3, 5, n).filter(it -> it <= n).distinct().map(String::valueOf).toList()
        : IntStream.rangeClosed(1, n).mapToObj(w -> n + "/" + (n - w + 1) + "/" + w).toList();
  }
}
