package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Hedge;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.RatisModes;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.ratis.RatisReads;
import org.ackmark.quorum.ratis.RatisSync;
import org.ackmark.wal.Level;

/**
 * Reads the replication keys of a profile's workload, and returns every combination of their
 * values. Has no side effects.
 */
public record ReplicationReader(Fields fields) {
  static final String QUORUM = "quorum";
  static final String ALONE = "alone";

  /** The level at which each variant acknowledges by itself. */
  static final String OWN = "own";

  /** The keys of a workload that have no effect without a quorum. */
  private static final List<String> KEYS =
      List.of(
          "protocol level sync reads hedging placement bandwidth delay loss fault zones leader failures alone"
              .split(" "));

  /** These keys and the quorum. */
  static final List<String> ALL_KEYS = Stream.concat(Stream.of(QUORUM), KEYS.stream()).toList();

  private static final List<Optional<Hedge>> AT_ONCE = List.of(Optional.empty());

  /** Returns the replications of a workload; a single empty one for a single log. */
  List<Optional<Replication>> read(Benchmark benchmark) {
    List<Protocol> protocols = fields.many("protocol", protocol(benchmark), List.of(Protocol.LOG));
    List<RatisSync> syncs = fields.many("sync", Rule.constant(RatisSync.class), List.of());
    List<RatisReads> reads =
        fields.many("reads", Rule.constant(RatisReads.class), List.of(RatisReads.LINEARIZABLE));
    List<Level> levels =
        ownLevel()
            ? List.of(Level.SYNCED)
            : fields.many("level", Rule.constant(Level.class), List.of());
    List<Fault> faults = fields.many("fault", Rule.constant(Fault.class), List.of(Fault.NONE));
    ZoneKeys zones = ZoneKeys.read(fields);
    List<Link> links = links();
    List<Placement> placements = placements(zones, faults);
    List<Optional<Hedge>> hedges = fields.many("hedging", Hedge::parse, AT_ONCE);

    if (fields.node(QUORUM).isEmpty()) {
      KEYS.forEach(
          key -> fields.refuseIfGiven(key, "has no effect without a 'quorum', such as 3/2/2"));
      return List.of(Optional.empty());
    }
    if (!protocols.contains(Protocol.RATIS)) {
      fields.refuseIfGiven("sync", "has no effect without protocol 'ratis'");
      fields.refuseIfGiven("reads", "has no effect without protocol 'ratis'");
    }
    List<Replication.Numbers> quorums = quorums().stream().flatMap(Optional::stream).toList();
    List<Integer> sizes = quorums.stream().map(Replication.Numbers::n).toList();
    if (quorums.isEmpty()) {
      return List.of(Optional.empty());
    }
    List<?> longer = levels.size() > syncs.size() ? levels : syncs;
    Axes.require(
        Axes.product(protocols, quorums, longer, reads, faults, hedges, links, placements),
        1,
        fields.placeOf(QUORUM));
    List<Setup> setups = Setup.all(placements, links, faults);
    List<Optional<Replication>> replications = new ArrayList<>();
    for (Protocol protocol : protocols) {
      for (Replication.Numbers numbers : quorums) {
        for (Depth depth : depths(protocol, levels, syncs, reads)) {
          if (depth.ratis != null && othersAreMeant(quorums, numbers, depth.ratis.sync())) {
            continue;
          }
          if (protocol == Protocol.ETCD && othersAreMeant(quorums, numbers, RatisSync.FORCED)) {
            continue;
          }
          for (Setup setup : setups) {
            if (numbers.n() == 1 && setup.fault != Fault.NONE && quorums.size() > 1) {
              continue; // it has no follower
            }
            Replication plain =
                one(() ->
                    new Replication(
                        protocol,
                        numbers.at(depth.level),
                        setup.placement,
                        setup.link,
                        setup.fault,
                        depth.ratis,
                        null));
            one(() -> zones.of(plain, sizes)).stream()
                .flatMap(each -> hedged(each, hedges))
                .map(Optional::of)
                .forEach(replications::add);
          }
        }
      }
    }
    if (replications.stream().noneMatch(each -> each.orElseThrow().canHedge())) {
      fields.refuseIfGiven(
          "hedging", "has no effect unless the protocol is 'abd' or 'lww' and R < N");
    }
    if (alone() || quorums().contains(Optional.<Replication.Numbers>empty())) {
      replications.addFirst(Optional.empty());
    }
    return List.copyOf(replications);
  }

  /**
   * Reads N/R/W, or a bare N, of which a majority acknowledges a write.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Replication.Numbers quorum(String text) {
    if (!text.matches("[0-9]+")) {
      return Replication.Numbers.parse(text);
    }
    int n = Rule.count(1, Quorum.MOST_REPLICAS).read(text);
    return new Replication.Numbers(n, n - n / 2, n / 2 + 1);
  }

  /** Like {@link #quorum}, but reads {@code none}, as tables call an unreplicated log, as empty. */
  public static Optional<Replication.Numbers> quorumOrNone(String text) {
    return text.strip().equalsIgnoreCase(Replication.NONE)
        ? Optional.empty()
        : Optional.of(quorum(text.strip()));
  }

  List<Optional<Replication.Numbers>> quorums() {
    return fields.many(QUORUM, ReplicationReader::quorumOrNone, List.of());
  }

  /** Returns whether each log is also measured without replicas. */
  boolean alone() {
    return fields.one(ALONE, Rule.choice(List.of(true, false), on -> on ? "on" : "off"), false);
  }

  /**
   * Returns whether each variant replaces the level of the replications with its own, the default.
   */
  boolean ownLevel() {
    return fields
        .node("level")
        .map(it -> it instanceof YamlNode.Scalar level && level.text().equalsIgnoreCase(OWN))
        .orElse(true);
  }

  /** Returns the replication with each kind of hedging, or once if its reads can't be hedged. */
  private static Stream<Replication> hedged(Replication plain, List<Optional<Hedge>> hedges) {
    return plain.canHedge()
        ? hedges.stream().map(hedge -> plain.withHedge(hedge.orElse(null)))
        : Stream.of(plain);
  }

  private static Rule<Protocol> protocol(Benchmark benchmark) {
    Rule<Protocol> known = Rule.constant(benchmark.protocols());
    return text -> {
      if (text.equals(Protocol.RATIS.label()) && !benchmark.protocols().contains(Protocol.RATIS)) {
        throw new IllegalArgumentException(
            "can't be 'ratis' for benchmark '%s', because Ratis can be measured only as a key-value store; use"
                    .formatted(benchmark.label())
                + " store-put, store-get or store-mix");
      }
      return known.read(text);
    };
  }

  /** An engine requires W to be a majority, and more than one replica for a log in memory. */
  private static boolean othersAreMeant(
      List<Replication.Numbers> quorums, Replication.Numbers numbers, RatisSync sync) {
    Replication.Numbers majority = Replication.Numbers.majority(numbers.n());
    return numbers.equals(majority)
        ? quorums.size() > 1 && numbers.n() == 1 && sync == RatisSync.IN_MEMORY
        : quorums.contains(majority);
  }

  /**
   * The level at which a replica acknowledges.
   *
   * @param ratis how Ratis reaches the level; null for other protocols
   */
  private record Depth(Level level, RatisModes ratis) {}

  /**
   * Returns the levels. For Ratis they follow from the syncs, or else are the safest sync of each
   * level.
   */
  private static List<Depth> depths(
      Protocol protocol, List<Level> levels, List<RatisSync> syncs, List<RatisReads> reads) {
    if (protocol == Protocol.ETCD && levels.contains(Level.SYNCED)) { // it has no other
      return List.of(new Depth(Level.SYNCED, null));
    }
    if (protocol != Protocol.RATIS) {
      return levels.stream().map(level -> new Depth(level, null)).toList();
    }
    Stream<RatisSync> asked =
        syncs.isEmpty() ? levels.stream().map(RatisModes::safest) : syncs.stream();
    return asked
        .flatMap(sync -> reads.stream().map(each -> new RatisModes(sync, each)))
        .map(modes -> new Depth(modes.sync().level(), modes))
        .toList();
  }

  /** Where replicas run, and what happens to them. */
  private record Setup(Placement placement, Link link, Fault fault) {
    static List<Setup> all(List<Placement> placements, List<Link> links, List<Fault> faults) {
      List<Setup> all = new ArrayList<>();
      for (Placement placement : placements) {
        for (Link link : links) {
          faults.forEach(fault -> all.add(new Setup(placement, link, fault)));
        }
      }
      return all;
    }
  }

  /** Unless the user has placed the replicas, a fault brings processes. */
  private List<Placement> placements(ZoneKeys zones, List<Fault> faults) {
    List<Placement> given =
        fields.many("placement", Rule.constant(Placement.class), List.of(zones.placement()));
    boolean placed =
        fields.node("placement").filter(it -> !ProfileSource.isBuiltIn(it.place())).isPresent();
    return !placed && !faults.equals(List.of(Fault.NONE)) && given.contains(Placement.DEFAULT)
        ? List.of(Placement.PROCESSES)
        : given;
  }

  private List<Link> links() {
    List<Long> rates =
        fields.many("bandwidth", Rule.orOff(Rule.between("1KiB/s", "1TiB/s")), List.of(0L));
    List<Long> delays =
        fields.many("delay", Rule.between("0s", "10s"), List.of(0L)).stream().sorted().toList();
    List<Integer> losses = fields.many("loss", Rule.count(0, 90), List.of(0));
    Axes.require(Axes.product(rates, delays, losses), 1, fields.place());
    List<Link> links = new ArrayList<>();
    for (long rate : rates) {
      for (long delayNs : delays) {
        losses.forEach(loss -> links.add(new Link(rate, delayNs, loss)));
      }
    }
    return links;
  }

  private <T> T one(Supplier<T> replication) {
    try {
      return replication.get();
    } catch (IllegalArgumentException e) {
      String typed = // the quorum itself may be in a built-in profile, which the user never saw
          ALL_KEYS.stream()
              .filter(fields.given()::contains)
              .map(fields::placeOf)
              .filter(place -> place.line() == 0)
              .map(SourceLocation::source)
              .distinct()
              .collect(Collectors.joining(" "));
      throw new UsageException(
          typed.isEmpty() ? fields.placeOf(QUORUM) : SourceLocation.of(typed),
          "'quorum' has " + e.getMessage());
    }
  }
}
