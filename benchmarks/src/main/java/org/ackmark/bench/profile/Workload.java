package org.ackmark.bench.profile;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.subject.VariantSetup;
import org.ackmark.results.ThreadKind;

/**
 * An operation and its parameters. Each list is an axis: a workload yields one point for each
 * combination of their values. A list that the benchmark doesn't read holds one default. Immutable.
 *
 * @param variants labels of the variants to measure, in the order of the profile
 * @param replications replications of the log or store; an empty one stands for a single log
 */
public record Workload(
    Benchmark benchmark,
    List<String> variants,
    List<ThreadKind> threadKinds,
    Map<Parameter, List<Long>> values,
    List<Optional<Replication>> replications) {

  static final List<String> KEYS =
      Stream.of(
              Stream.of("benchmark", "variants", "threadKind"),
              Parameter.ALL.stream().map(Parameter::key),
              ReplicationReader.ALL_KEYS.stream())
          .flatMap(keys -> keys)
          .toList();

  public Workload {
    variants = List.copyOf(variants);
    threadKinds = List.copyOf(threadKinds);
    values = Map.copyOf(values);
    replications = List.copyOf(replications);
  }

  public boolean replicated() {
    return replications.stream().anyMatch(Optional::isPresent);
  }

  /** Returns whether Apache Ratis keeps the log of one of its replications. */
  boolean onRatis() {
    return replications.stream().flatMap(Optional::stream).anyMatch(Replication::onRatis);
  }

  /** Returns the number of points without creating them. */
  BigInteger size() {
    return Axes.product(variants, threadKinds, replications)
        .multiply(Axes.product(values.values().toArray(Collection<?>[]::new)));
  }

  public Workload withVariants(List<String> labels) {
    return new Workload(benchmark, labels, threadKinds, values, replications);
  }

  /** Returns one point for each combination, variant by variant. */
  List<Point> points(List<VariantSetup> setups) {
    Stream<Point> points =
        setups.stream()
            .filter(variant -> variants.contains(variant.label()))
            .flatMap(
                variant -> threadKinds.stream().map(kind -> Point.of(variant, benchmark, kind)));
    for (Parameter parameter : Parameter.ALL) {
      List<Long> axis = values.get(parameter);
      points = points.flatMap(point -> axis.stream().map(value -> point.with(parameter, value)));
    }
    return points
        .flatMap(point ->
            replications.stream()
                .filter(replication -> isOf(replication, point.variant()))
                .map(point::replicated))
        .toList();
  }

  /** Ratis has its own log, so it is measured once, not once for each variant. */
  private static boolean isOf(Optional<Replication> replication, VariantSetup variant) {
    return variant.isRatis() == replication.filter(Replication::onRatis).isPresent();
  }
}
