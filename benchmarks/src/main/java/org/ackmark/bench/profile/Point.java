package org.ackmark.bench.profile;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;

/**
 * A benchmark configuration: one log with one set of workload parameters. Every measurement runs
 * exactly one such configuration. A parameter that the benchmark does not use keeps its default
 * value, and is omitted from the configuration's identifier. Immutable.
 *
 * @param values the parameter values; a missing parameter has its default value
 */
public record Point(
    LogSpec log,
    Benchmark benchmark,
    ThreadKind threadKind,
    Map<Parameter<?>, Object> values,
    BackgroundPlace place) {

  public Point {
    values = Map.copyOf(values);
  }

  /** Returns a point with the default of each parameter. */
  public static Point of(LogSpec log, Benchmark benchmark, ThreadKind threadKind) {
    return new Point(log, benchmark, threadKind, Map.of(), BackgroundPlace.ALONE);
  }

  /** Returns a copy in which a parameter has another value. */
  public Point with(Parameter<Long> parameter, long value) {
    return withValue(parameter, value);
  }

  Point withValue(Parameter<?> parameter, Object value) {
    if (value.equals(parameter.in(values))) {
      return this;
    }
    Map<Parameter<?>, Object> changed = new HashMap<>(values);
    changed.put(parameter, value);
    return new Point(log, benchmark, threadKind, changed, place);
  }

  public Point on(LogSpec other) {
    return new Point(other, benchmark, threadKind, values, place);
  }

  Point in(BackgroundPlace other) {
    return new Point(log, benchmark, threadKind, values, other);
  }

  public long value(Parameter<Long> parameter) {
    return parameter.in(values);
  }

  public Scenario scenario() {
    return Parameter.scenario(values, place);
  }

  public boolean hasFault() {
    return log.replication().filter(on -> on.fault() != Fault.NONE).isPresent();
  }

  public int writers() {
    return Math.toIntExact(value(Parameter.WRITERS));
  }

  public long recordBytes() {
    return value(Parameter.RECORD_BYTES);
  }

  /**
   * Returns an id such as {@code group_commit_callbacks-64_1KiB}. The same parameters have the same
   * id in every run and profile. It can be used as a file name.
   */
  public String id() {
    StringBuilder id = new StringBuilder(log.name()).append('_').append(benchmark.label());
    if (benchmark.hasWriters()) {
      id.append('_').append(threadKind.label()).append('-').append(writers());
    }
    stored()
        .map(each -> each.idPart(values))
        .filter(part -> !part.isEmpty())
        .forEach(part -> id.append('_').append(part));
    id.append(place == BackgroundPlace.SECOND_DIRECTORY ? "-second" : "");
    log.replication().ifPresent(replicated -> id.append('_').append(replicated.label()));
    return id.toString();
  }

  /** Returns the parameters that the benchmark reads, under the names that results use. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new LinkedHashMap<>();
    if (benchmark.hasWriters()) {
      parameters.put("threadKind", threadKind.label());
    }
    stored().forEach(each -> parameters.put(each.resultName(), Parameter.stored(each.in(values))));
    parameters.putAll(scenario().parameters());
    log.replication().ifPresent(replicated -> parameters.putAll(replicated.parameters()));
    return parameters;
  }

  private Stream<Parameter<?>> stored() {
    return Parameter.of(benchmark).stream()
        .filter(each -> each.isStored(Stream.ofNullable(each.in(values)).toList()))
        .filter(each -> place != BackgroundPlace.ALONE || !each.equals(Parameter.BACKGROUND));
  }
}
