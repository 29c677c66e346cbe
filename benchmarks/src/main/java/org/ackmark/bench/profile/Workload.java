package org.ackmark.bench.profile;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Breakdown;
import org.ackmark.results.ThreadKind;
import org.ackmark.wal.spi.LogProvider;

/**
 * A workload in a benchmark profile: an operation and a list of values for each parameter. Every
 * combination of values is measured as one {@link Point}. A parameter that the benchmark does not
 * use has only its default value. Immutable.
 *
 * @param variants labels of the variants to measure, in the order of the profile
 * @param replications the replication settings to measure; an empty element means no replication
 * @param ownLevel whether the replicas of each variant acknowledge at that variant's level
 * @param scenarios record sizes and background I/O in each of its places
 * @param thirdParty whether third-party logs and stores run it too, if they can
 */
record Workload(
    Benchmark benchmark,
    List<String> variants,
    List<ThreadKind> threadKinds,
    Map<Parameter, List<Long>> values,
    List<Optional<Replication>> replications,
    boolean ownLevel,
    List<Scenario> scenarios,
    boolean thirdParty) {

  static final List<String> KEYS =
      Stream.of(
              Stream.of("benchmark", "variants", "thirdParty", "threadKind"),
              Parameter.ALL.stream().map(Parameter::key),
              Stream.of(Breakdown.SIZES, BackgroundPlace.IO),
              ReplicationReader.ALL_KEYS.stream())
          .flatMap(keys -> keys)
          .toList();

  Workload {
    variants = List.copyOf(variants);
    threadKinds = List.copyOf(threadKinds);
    values = Map.copyOf(values);
    replications = List.copyOf(replications);
    scenarios = List.copyOf(scenarios);
  }

  /** Returns whether it measures logs without replicas, perhaps beside replicated ones. */
  boolean alone() {
    return replications.contains(Optional.<Replication>empty());
  }

  boolean replicated() {
    return replications.stream().anyMatch(Optional::isPresent);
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
    return Axes.product(variants, threadKinds, replications, scenarios)
        .multiply(Axes.product(values.values().toArray(Collection<?>[]::new)));
  }

  Workload withVariants(List<String> labels) {
    return new Workload(
        benchmark, labels, threadKinds, values, replications, ownLevel, scenarios, thirdParty);
  }

  /** Returns a copy in which each background I/O also runs in a second directory. */
  Workload withSecondDirectory() {
    Stream<Scenario> apart =
        scenarios.stream()
            .filter(each -> each.running().isPresent())
            .map(each -> each.in(BackgroundPlace.SECOND_DIRECTORY));
    return new Workload(
        benchmark,
        variants,
        threadKinds,
        values,
        replications,
        ownLevel,
        Stream.concat(scenarios.stream(), apart).toList(),
        thirdParty);
  }

  /** Returns a copy that also runs on those of these third-party logs that can run it. */
  Workload withForeignLogs(Collection<LogProvider> logs) {
    Stream<String> added = logs.stream().filter(this::takes).map(LogProvider::name);
    return withVariants(Stream.concat(variants.stream(), added).toList());
  }

  /** Returns whether a third-party log, or its store, can run it. Neither can be replicated. */
  boolean takes(LogProvider log) {
    return thirdParty
        && alone()
        && (benchmark == Benchmark.COMMIT
            || benchmark == Benchmark.APPEND
            || (benchmark.usesStore() && log.store().isPresent()));
  }

  /**
   * Returns one point for each combination, log by log. Engines come last. Each has its own log, so
   * it is measured once, not once for each variant.
   */
  List<Point> points(List<ProfileEntry> entries) {
    List<Point> points = new ArrayList<>();
    for (ProfileEntry entry : entries) {
      if (variants.contains(entry.label())) {
        points.addAll(pointsOf(placed(entry.log())));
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
    for (Parameter parameter : Parameter.ALL) {
      List<Long> axis = values.get(parameter);
      points = points.flatMap(point -> axis.stream().map(value -> point.with(parameter, value)));
    }
    points = points.flatMap(point -> scenarios.stream().map(point::in));
    return points.flatMap(point -> logs.stream().map(point::on)).toList();
  }
}
