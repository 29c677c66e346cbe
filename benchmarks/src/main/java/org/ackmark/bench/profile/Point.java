package org.ackmark.bench.profile;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.ThreadKind;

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
    Map<Parameter, Long> values,
    Scenario scenario) {

  public Point {
    values = Map.copyOf(values);
  }

  /** Returns a point with the default of each parameter. */
  public static Point of(LogSpec log, Benchmark benchmark, ThreadKind threadKind) {
    return new Point(log, benchmark, threadKind, Map.of(), Scenario.PLAIN);
  }

  /** Returns a copy in which a parameter has another value. */
  public Point with(Parameter parameter, long value) {
    Map<Parameter, Long> changed = new HashMap<>(values);
    changed.put(parameter, value);
    return new Point(log, benchmark, threadKind, changed, scenario);
  }

  public Point on(LogSpec other) {
    return new Point(other, benchmark, threadKind, values, scenario);
  }

  Point in(Scenario other) {
    return new Point(log, benchmark, threadKind, values, other);
  }

  public long value(Parameter parameter) {
    return values.getOrDefault(parameter, parameter.defaultValue());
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
    Parameter.of(benchmark).stream()
        .map(each -> each.idPart().apply(value(each)))
        .filter(part -> !part.isEmpty())
        .forEach(part -> id.append('_').append(part));
    if (scenario.sizes() != null) { // the list would be too long for a file name
      id.append("_mix-").append(Integer.toHexString(scenario.sizes().toString().hashCode()));
    }
    scenario
        .running()
        .ifPresent(io ->
            id.append('_')
                .append(io.toString().replaceAll("[ =]", "-"))
                .append(scenario.place() == BackgroundPlace.BESIDE ? "" : "-second"));
    log.replication().ifPresent(replicated -> id.append('_').append(replicated.label()));
    return id.toString();
  }

  /** Returns the parameters that the benchmark reads, under the names that results use. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new LinkedHashMap<>();
    if (benchmark.hasWriters()) {
      parameters.put("threadKind", threadKind.label());
    }
    Parameter.of(benchmark).stream()
        .filter(each -> !each.isOmitted(List.of(value(each))))
        .forEach(each -> parameters.put(each.resultName(), value(each)));
    parameters.putAll(scenario.parameters());
    log.replication().ifPresent(replicated -> parameters.putAll(replicated.parameters()));
    return parameters;
  }
}
