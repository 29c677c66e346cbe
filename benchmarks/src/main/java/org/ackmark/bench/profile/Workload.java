package org.ackmark.bench.profile;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.spi.LogProvider;

/**
 * A workload in a benchmark profile: an operation and a list of values for each parameter. Every
 * combination of values is measured as one {@link Point}. A parameter that the benchmark does not
 * use has only its default value. Immutable.
 *
 * @param variants labels of the variants to measure, in the order of the profile
 * @param replications the replication settings to measure; an empty element means no replication
 * @param ownLevel whether the replicas of each variant acknowledge at that variant's level
 * @param places where each background I/O runs
 * @param thirdParty whether third-party logs and stores run it too, if they can
 */
@RecordBuilder
record Workload(
    Benchmark benchmark,
    List<String> variants,
    List<ThreadKind> threadKinds,
    Map<Parameter<?>, List<?>> values,
    List<Optional<Replication>> replications,
    boolean ownLevel,
    List<BackgroundPlace> places,
    boolean thirdParty)
    implements WorkloadBuilder.With {

  static final List<String> KEYS =
      Stream.of(
              Stream.of("benchmark", "variants", "thirdParty", "threadKind"),
              Parameter.ALL.stream().filter(Parameter::isInProfiles).map(Parameter::key),
              ReplicationReader.ALL_KEYS.stream())
          .flatMap(keys -> keys)
          .toList();

  Workload {
    variants = List.copyOf(variants);
    threadKinds = List.copyOf(threadKinds);
    values = Map.copyOf(values);
    replications = List.copyOf(replications);
    places = List.copyOf(places);
  }

  /** Returns whether it measures logs without replicas, perhaps beside replicated ones. */
  boolean alone() {
    return replications.contains(Optional.<Replication>empty());
  }

  boolean replicated() {
    return replications.stream().anyMatch(Optional::isPresent);
  }

  /** Returns a copy whose replicated logs all have the fewest replicas that any of them has. */
  Workload onFewestReplicas() {
    int fewest =
        replications.stream()
            .flatMap(Optional::stream)
            .mapToInt(it -> it.quorum().n())
            .min()
            .orElse(1);
    return withReplications(
        replications.stream()
            .filter(on -> on.stream().allMatch(it -> it.quorum().n() == fewest))
            .toList());
  }

  /** Returns the labels of the engines that it measures, such as Apache Ratis. */
  List<String> engines() {
    return enginesOf(replications).filter(variants::contains).toList();
  }

  /** Returns the labels of the engines that keep the logs of these replications. */
  static Stream<String> enginesOf(List<Optional<Replication>> replications) {
    return replications.stream()
        .flatMap(Optional::stream)
        .filter(Replication::onEngine)
        .map(each -> each.protocol().label())
        .distinct();
  }

  /** Returns the number of points without creating them. */
  BigInteger size() {
    return values.values().stream()
        .filter(axis -> !axis.isEmpty())
        .map(Axes::product)
        .reduce(Axes.product(variants, threadKinds, replications), BigInteger::multiply);
  }

  /** Returns a copy in which each background I/O also runs in a second directory. */
  Workload withSecondDirectory() {
    return withPlaces(List.of(BackgroundPlace.BESIDE, BackgroundPlace.SECOND_DIRECTORY));
  }

  List<BackgroundIo> backgrounds() {
    return values.get(Parameter.BACKGROUND).stream().map(BackgroundIo.class::cast).toList();
  }

  /** Returns a copy that also runs on those of these third-party logs that can run it. */
  Workload withForeignLogs(Collection<LogProvider> logs, boolean coreStore) {
    Stream<String> added =
        logs.stream().filter(log -> takes(log, coreStore)).map(LogProvider::name);
    return withVariants(Stream.concat(variants.stream(), added).toList());
  }

  /** Returns whether a third-party log, or its store, can run it. Neither can be replicated. */
  boolean takes(LogProvider log, boolean coreStore) {
    boolean hasStore = coreStore ? benchmark.writesLog() : log.store().isPresent();
    return thirdParty
        && alone()
        && (benchmark.usesStore() ? hasStore : benchmark != Benchmark.SNAPSHOT);
  }

  /**
   * Returns one point for each combination, log by log. Engines come last. Each has its own log, so
   * it is measured once, not once for each variant.
   */
  List<Point> points(List<ProfileEntry> entries) {
    List<Point> points = new ArrayList<>();
    for (ProfileEntry entry : entries) {
      if (variants.contains(entry.label())) {
        pointsOf(placed(entry.log())).stream()
            .filter(it -> it.writers() >= it.value(Parameter.SHARDS))
            .forEach(it -> points.add(sharded(it, entry)));
      }
    }
    for (String engine : engines()) {
      points.addAll(
          pointsOf(
              replications.stream()
                  .flatMap(Optional::stream)
                  .filter(each -> each.protocol().label().equals(engine))
                  .map(LogSpec::ofEngine)
                  .toList()));
    }
    return points;
  }

  private static Point sharded(Point point, ProfileEntry entry) {
    int shards = Math.toIntExact(point.value(Parameter.SHARDS));
    return point.on(new Sharding(shards, point.recordBytes(), entry.fixed()).of(point.log()));
  }

  LongStream numbers(Parameter<Long> parameter) {
    return values.get(parameter).stream().mapToLong(Long.class::cast);
  }

  /** Returns whether a combination is left out, because a shard would have no writer. */
  boolean lacksWriters() {
    return numbers(Parameter.SHARDS)
        .anyMatch(shards -> numbers(Parameter.WRITERS).anyMatch(it -> it < shards));
  }

  /** Returns the numbers of shards above 1 for which it has enough writers. */
  LongStream measuredShards() {
    return numbers(Parameter.SHARDS)
        .filter(shards -> shards > 1 && numbers(Parameter.WRITERS).anyMatch(it -> it >= shards));
  }

  /** A third-party log runs only alone, and so does a log whose own level keeps nothing. */
  boolean replicates(LogSpec log) {
    return log.provider().isEmpty() && (log.hasFiles() || !ownLevel || !alone());
  }

  private List<LogSpec> placed(LogSpec log) {
    return replications.stream()
        .filter(each -> each.isEmpty() || (replicates(log) && !each.get().onEngine()))
        .map(each -> log.on(each.map(on -> ownLevel ? on.at(log.level()) : on)))
        .toList();
  }

  /** Returns the points of one log in all its replications, which change fastest. */
  private List<Point> pointsOf(List<LogSpec> logs) {
    if (logs.isEmpty()) { // a variant is labelled like the only engine
      return List.of();
    }
    Stream<Point> points =
        threadKinds.stream().map(kind -> Point.of(logs.getFirst(), benchmark, kind));
    for (Parameter<?> parameter : Parameter.ALL) {
      if (!values.get(parameter).isEmpty()) {
        points = points.flatMap(point -> along(parameter, point));
      }
    }
    return points.flatMap(point -> logs.stream().map(point::on)).toList();
  }

  private Stream<Point> along(Parameter<?> parameter, Point point) {
    List<Point> all =
        values.get(parameter).stream().map(it -> point.withValue(parameter, it)).toList();
    if (!parameter.equals(Parameter.BACKGROUND)) {
      return all.stream();
    }
    Point alone = // its window must be as long as any other
        Collections.max(all, Comparator.comparingLong(it -> it.scenario().background().periodNs()));
    return Stream.concat(
        Stream.of(alone), places.stream().flatMap(place -> all.stream().map(it -> it.in(place))));
  }
}
