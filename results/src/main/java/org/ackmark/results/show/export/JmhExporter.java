package org.ackmark.results.show.export;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.environment.Jdk;
import org.ackmark.results.store.ReleaseHabits;
import org.ackmark.results.store.jmh.JmhScore;
import org.ackmark.results.store.json.JsonText;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports a run in JMH's JSON result format, with JMH's field order. Each JVM becomes a fork, and
 * its measurements the iterations. Repeated operations are exported as throughput in {@code ops/s},
 * and one-off tasks as single-shot times in {@code us/op}, because all JMH tools support these
 * units. As in JMH, the score error is the string {@code "NaN"} if there are fewer than three
 * measurements.
 *
 * <p>The {@code jvm} and {@code jvmArgs} fields hold placeholders, because the real arguments
 * differ between forks and contain local paths.
 */
record JmhExporter(ExportedRun run, PointSeries series) {
  private static final String NAME_PREFIX = "org.ackmark.";
  private static final double NS_PER_US = 1e3;

  static List<ExportFile> export(List<ExportedRun> runs) {
    ExportedRun run = runs.getFirst();
    List<ObjectNode> results =
        run.points().stream().map(it -> new JmhExporter(run, it).result()).toList();
    return List.of(new ExportFile("jmh-export.json", JsonText.pretty(results)));
  }

  private ObjectNode result() {
    ExportMetric headline = series.headline();
    Point point = series.point();
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    result.put("jmhVersion", "ackmark " + run.run().toolVersion());
    result.put("benchmark", name(point));
    result.put("mode", headline.rate() ? "thrpt" : "ss");
    result.put("threads", point.threadKind().blocks() ? point.writers() : 1);
    result.put("forks", forks().size());
    putJvm(result, run.environment().jdk());
    putTimes(result);
    result.set("params", params(point));
    String unit = headline.rate() ? "ops/s" : "us/op";
    result.set("primaryMetric", metric(primaryValues(headline), unit));
    result.set("secondaryMetrics", secondary(headline));
    if (run.run().logGit() != null) { // among the parameters, it would start a new series
      result.put("commit", run.commit());
    }
    return result;
  }

  /**
   * Names each benchmark as a method of its own class, because jmh-visualizer draws one chart per
   * class and compares the parameters in it.
   */
  private static String name(Point point) {
    return NAME_PREFIX + PointName.className(point) + "." + point.benchmark();
  }

  private static void putJvm(ObjectNode result, Jdk jdk) {
    result.put("jvm", "java");
    result.putArray("jvmArgs");
    result.put("jdkVersion", jdk.version().replaceFirst("\\+.*", ""));
    result.put("vmName", jdk.vmName() == null ? "unknown" : jdk.vmName());
    result.put("vmVersion", jdk.version());
  }

  private void putTimes(ObjectNode result) {
    long warmUpNs = run.run().profile().at("/observation/warmUpNs").longValue(0);
    long[] durations =
        series.observations().stream().mapToLong(Observation::durationNs).sorted().toArray();
    result.put("warmupIterations", warmUpNs > 0 ? 1 : 0);
    result.put("warmupTime", warmUpNs + " ns");
    result.put("warmupBatchSize", 1);
    result.put("measurementIterations", forks().stream().mapToInt(List::size).min().orElseThrow());
    result.put("measurementTime", durations[durations.length / 2] + " ns");
    result.put("measurementBatchSize", 1);
  }

  private static ObjectNode params(Point point) {
    ObjectNode params = JsonNodeFactory.instance.objectNode();
    params.put("variant", point.variant());
    params.put("guarantee", point.guarantee().name());
    params.put("writers", Integer.toString(point.writers()));
    params.put("threadKind", point.threadKind().label());
    params.put("recordBytes", Integer.toString(point.recordBytes()));
    point.params().values().forEach((name, value) -> params.put(name, value.toString()));
    return params;
  }

  private double[] primaryValues(ExportMetric headline) {
    double[] values = series.values(headline);
    return headline.rate()
        ? values
        : Arrays.stream(values).map(value -> value / NS_PER_US).toArray();
  }

  private ObjectNode secondary(ExportMetric headline) {
    ObjectNode secondary = JsonNodeFactory.instance.objectNode();
    for (ExportMetric metric : series.metrics()) {
      if (!metric.equals(headline)) {
        secondary.set(metric.field(), metric(series.values(metric), unit(metric)));
      }
    }
    return secondary;
  }

  /**
   * Returns the unit as JMH's own results have it: {@code ns}, {@code syncs/op}, {@code bytes/op}.
   */
  private static String unit(ExportMetric metric) {
    if (metric.time() || metric.per().isEmpty()) {
      return metric.time() ? "ns" : "ratio";
    }
    String counted = metric.counted().substring(metric.counted().lastIndexOf('-') + 1);
    return (counted + "/" + metric.per()).toLowerCase(Locale.ROOT);
  }

  private ObjectNode metric(double[] values, String unit) {
    ObjectNode metric = JsonNodeFactory.instance.objectNode();
    new JmhScore(values).putInto(metric, values);
    metric.put("scoreUnit", unit);
    ArrayNode forks = metric.putArray("rawData");
    for (List<Integer> fork : forks()) {
      fork.stream().mapToDouble(i -> values[i]).forEach(forks.addArray()::add);
    }
    return metric;
  }

  /** Returns the indices of each JVM's measurements. */
  private Collection<List<Integer>> forks() {
    boolean shared = series.headline().rate() && ReleaseHabits.sharedOneJvm(run.run());
    List<Observation> all = series.observations();
    return Groups.by(
            IntStream.range(0, all.size()).boxed().toList(),
            i -> Metric.JVM_STARTED_AT_MS.of(all.get(i)).orElse(shared ? 0 : i))
        .values();
  }
}
