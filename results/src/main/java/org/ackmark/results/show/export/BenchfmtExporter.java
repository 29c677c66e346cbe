package org.ackmark.results.show.export;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.environment.MachineLines;

/**
 * Exports runs in the Go benchmark format, which benchstat reads. The output describes the machine,
 * declares for each unit whether higher is better, and has one line per measurement. The format is
 * specified at https://go.googlesource.com/proposal/+/master/design/14313-benchmark-format.md, and
 * the units follow golang.org/x/perf/benchfmt.
 *
 * <p>The Git commit and the time of the run are written only as comments. If they were
 * configuration lines, benchstat would put two builds in separate tables instead of comparing them.
 *
 * <p>As in Go, {@code B/op} is the heap allocation per operation. {@code log-B/op} counts the bytes
 * written to the log, and {@code device-B/op} counts the bytes written to the device.
 */
final class BenchfmtExporter {
  private static final Map<String, String> OWN_UNITS =
      Map.of(
          "bytesPerCommit",
          "log-B/op",
          "allocatedBytesPerCommit",
          "B/op",
          "deviceBytesPerCommit",
          "device-B/op");

  private BenchfmtExporter() {}

  static List<ExportFile> export(List<ExportedRun> runs) {
    StringBuilder text = new StringBuilder();
    units(runs).forEach((unit, better) -> text.append("Unit ").append(unit).append(better));
    runs.forEach(run -> append(text, run));
    return List.of(new ExportFile("benchfmt.txt", text.toString()));
  }

  /**
   * Returns the units. Each is declared once, before the values, as benchstat rejects conflicts.
   */
  private static Map<String, String> units(List<ExportedRun> runs) {
    Map<String, String> units = new TreeMap<>();
    for (ExportedRun run : runs) {
      for (Observation observation : run.observations()) {
        for (ExportMetric metric : ExportMetric.of(observation).keySet()) {
          String better = metric.higherIsBetter() ? "higher" : "lower";
          units.put(unit(metric), " better=" + better + "\n");
        }
      }
    }
    return units;
  }

  private static void append(StringBuilder text, ExportedRun run) {
    text.append('\n').append(comment(run));
    MachineLines.of(run.environment()).forEach((key, value) -> append(text, key, value));
    append(text, "method", Integer.toString(run.run().methodVersion()));
    for (Observation observation : run.observations()) {
      text.append(line(observation));
    }
  }

  /** Returns a comment line, which readers of the format skip. */
  private static String comment(ExportedRun run) {
    String arm = run.arm() == null ? "" : ", arm " + run.arm();
    String text = "run " + run.run().id() + ", commit " + run.commit() + arm;
    return "# " + MachineLines.onOneLine(text) + "\n";
  }

  /** Appends a configuration line. An empty value clears the value of an earlier run. */
  private static void append(StringBuilder text, String key, String value) {
    text.append(key).append(':').append(value.isEmpty() ? "" : " ").append(value).append('\n');
  }

  private static String line(Observation observation) {
    Headline headline = Headline.of(observation).orElseThrow();
    Long commits = observation.cost().commits();
    long operations =
        commits == null ? headline.operations(observation.durationNs()) : commits.longValue();
    StringBuilder line = new StringBuilder(PointName.benchfmt(observation.point()));
    line.append(' ').append(operations);
    line.append(' ').append(headline.nsPerOperation()).append(" ns/op");
    ExportMetric.of(observation)
        .forEach(
            (metric, value) -> line.append(' ').append(value).append(' ').append(unit(metric)));
    return line.append('\n').toString();
  }

  private static String unit(ExportMetric metric) {
    String usual = metric.counted() + (metric.per().isEmpty() ? "" : "/" + metric.per());
    return OWN_UNITS.getOrDefault(metric.field(), usual);
  }
}
