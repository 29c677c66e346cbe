package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.command.LoopbackOption;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.PlacementOptions;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.command.ZoneOptions;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.ReplicaTerms.Failures;
import org.ackmark.bench.objective.ZoneTerms;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.wal.Level;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code tune} that replicate its log. */
final class QuorumOptions {
  private static final String QUORUM = "--quorum";

  @Option(
      names = QUORUM,
      paramLabel = "QUORUM",
      description =
          "Replicate, such as '2 of 3', or 3 for a majority of 3; repeatable. N/R/W, such as 3/2/2,"
              + " also sets a read quorum. Each gets a verdict. The tuner chooses the safest that"
              + " meets the objective, and whether replicas must receive, write or sync a record"
              + " before acknowledging it.")
  private List<String> quorums;

  @Option(
      names = "--failures",
      paramLabel = "WHICH",
      description =
          "Replicas that fail at the same time: one, zone or all (default: all). With 'one',"
              + " replicas may not need to sync. With 'zone', the objective must be met during the"
              + " worst single-zone outage, and the failed zone may lose its unsynced records.")
  private Failures failures;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      split = ",",
      description =
          "Let replicas acknowledge only at this level: received, written or synced; repeatable"
              + " (default: each that keeps --lose).")
  private List<Level> levels;

  @Mixin private PlacementOptions places = new PlacementOptions(1);
  @Mixin private LoopbackOption loopback = new LoopbackOption();
  @Mixin private ZoneOptions zones = new ZoneOptions();

  HostSource source() {
    return places.source();
  }

  /** Returns what the options ask for; empty for an unreplicated log. */
  Optional<ReplicaTerms> terms(TypedOptions typed) {
    int machines = places.replicas().orElse(3);
    Optional<ZoneTerms> zoned = zoneTerms(typed);
    String asked =
        quorums != null
            ? String.join(",", quorums)
            : zoned
                .map(it -> Integer.toString(it.zones().replicas()))
                .orElse(
                    typed.first("--ssh", "--processes", "--namespaces").isPresent()
                        ? Integer.toString(machines)
                        : "none");
    if (asked.equalsIgnoreCase("none")) {
      typed.refuse(
          "requires a replicated log; add --quorum " + machines,
          "--failures",
          "--hosts",
          "--level",
          "--delay",
          "--bandwidth",
          "--ssh",
          "--processes",
          "--namespaces",
          "--loopback",
          "--zones");
      return Optional.empty();
    }
    if (asked.contains(",") && zoned.isPresent()) {
      throw new UsageException(
          "--quorum %s: in zones, tune takes one quorum; ackmark load compares several"
              .formatted(asked));
    }
    Placement placement = loopback.applies(typed) ? Placement.LOOPBACK : places.placement();
    ReplicaTerms terms =
        OptionValues.read(
                QUORUM,
                asked,
                text ->
                    ReplicaTerms.parse(text, failures == null ? Failures.ALL : failures, placement))
            .over(places.link(), levels == null ? List.of(Level.values()) : levels);
    int most = terms.each().mapToInt(ReplicaTerms::n).max().orElseThrow();
    if (places.hosts().isPresent() && most > machines) {
      throw new UsageException(
          "%s is %s, but there are too few machines: %s lists %s, and this machine makes %s; did you mean %s %s?"
              .formatted(
                  QUORUM, most, places.hosts.name(), machines - 1, machines, QUORUM, machines));
    }
    places.require(most, QUORUM + " " + asked);
    try {
      ReplicaTerms placed = zoned.map(terms::in).orElse(terms);
      placed.replications().forEach(it -> ReplicaHosts.require(Optional.of(it), places.hosts()));
      return Optional.of(placed);
    } catch (IllegalArgumentException e) {
      throw new UsageException("%s %s has %s".formatted(QUORUM, asked, e.getMessage()), e);
    }
  }

  private Optional<ZoneTerms> zoneTerms(TypedOptions typed) {
    List<Zones> known = zones.zones(places.hosts);
    if (known.isEmpty() && (failures == Failures.ZONE || typed.has("--leader"))) {
      throw new UsageException(
          "%s needs zones: add --zones three-zones, or give each of the --hosts a 'zone'"
              .formatted(failures == Failures.ZONE ? "--failures zone" : "--leader"));
    }
    return Optional.ofNullable(OptionValues.single("--zones", known))
        .map(all ->
            new ZoneTerms(
                all, Optional.ofNullable(OptionValues.single("--leader", zones.leaders(known)))));
  }
}
