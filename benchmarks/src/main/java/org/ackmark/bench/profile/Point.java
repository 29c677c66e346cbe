package org.ackmark.bench.profile;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.ThreadKind;

/**
 * A benchmark configuration: one log with one set of workload parameters. Every measurement runs
 * exactly one such configuration. A parameter that the benchmark does not use keeps its default
 * value, and is omitted from the configuration's identifier. Immutable.
 *
 * <p>Results store it as names and values, which only {@link #stored} makes.
 *
 * @param values the parameter values; a missing parameter has its default value
 * @param offer null for a closed loop, in which each acknowledgement starts the next write
 */
public record Point(
    LogSpec log,
    Benchmark benchmark,
    ThreadKind threadKind,
    Map<Parameter<?>, Object> values,
    BackgroundPlace place,
    Offer offer) {
  /**
   * The schedule of an open loop. The point's writers are then the most records in flight.
   *
   * @param perSecond 0 for as many records as the writers allow
   */
  public record Offer(Arrival arrival, long perSecond) {}

  public Point {
    values = Map.copyOf(values);
  }

  /** Returns a point with the default of each parameter. */
  public static Point of(LogSpec log, Benchmark benchmark, ThreadKind threadKind) {
    return new Point(log, benchmark, threadKind, Map.of(), BackgroundPlace.ALONE, null);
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
    return new Point(log, benchmark, threadKind, changed, place, offer);
  }

  public Point on(LogSpec other) {
    return new Point(other, benchmark, threadKind, values, place, offer);
  }

  /** Returns the same workload on another log, with that log's shards. */
  public Point onShardsOf(LogSpec other) {
    return on(other).with(Parameter.SHARDS, other.shards());
  }

  /** Returns the same open loop at this rate. */
  public Point at(long perSecond) {
    return new Point(
        log, benchmark, threadKind, values, place, new Offer(offer.arrival, perSecond));
  }

  public Point in(BackgroundPlace other) {
    return new Point(log, benchmark, threadKind, values, other, offer);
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
    named()
        .map(each -> each.idPart(values))
        .filter(part -> !part.isEmpty())
        .forEach(part -> id.append('_').append(part));
    if (offer != null) {
      id.append('_').append(offer.arrival.label()).append('-').append(offer.perSecond);
    }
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
    named().forEach(each -> parameters.put(each.resultName(), Parameter.stored(each.in(values))));
    parameters.putAll(scenario().parameters());
    log.replication().ifPresent(replicated -> parameters.putAll(replicated.parameters()));
    return parameters;
  }

  /** Returns it as results store it. */
  public org.ackmark.results.model.Point stored() {
    var stored =
        new org.ackmark.results.model.Point(
            offer == null ? benchmark.label() : org.ackmark.results.model.Point.LOAD,
            log.name(),
            log.guarantee(),
            writers(),
            threadKind,
            Math.toIntExact(recordBytes()),
            Parameters.of(offer == null ? furtherParameters() : loadParameters()));
    return offer == null ? stored : stored.offered(offer.perSecond, offer.arrival.label());
  }

  private Map<String, Object> furtherParameters() {
    Map<String, Object> further = parameters();
    further.keySet().removeAll(Set.of("threadKind", "writers", "recordBytes"));
    further.remove(Parameter.BACKGROUND_WRITER.resultName(), 0L);
    return further;
  }

  /** Returns what distinguishes an open loop from plain commits to a single log. */
  public Map<String, Object> loadParameters() {
    Map<String, Object> parameters = scenario().parameters();
    if (benchmark.usesStore()) {
      parameters.put("operation", benchmark.label());
    }
    log.replication().ifPresent(replicated -> parameters.putAll(replicated.parameters()));
    return parameters;
  }

  private Stream<Parameter<?>> named() {
    return Parameter.of(benchmark).stream()
        .filter(each -> each.isStored(Stream.ofNullable(each.in(values)).toList()))
        .filter(each -> place != BackgroundPlace.ALONE || !each.equals(Parameter.BACKGROUND));
  }
}
