package org.ackmark.results.show.export;

import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.PointName;

/**
 * Exports runs as CSV for Apache Otava, a change point detection tool. There is one row per run,
 * oldest first. Each metric of each benchmark configuration has a column, which holds the run's
 * median. Quoting follows RFC 4180 and Otava's default options.
 *
 * <p>The {@code time} column holds the timestamp. The columns {@code commit}, {@code run}, {@code
 * profile}, {@code version} and {@code fingerprint} are Otava attributes. There is no {@code
 * branch} column, because runs do not record the branch.
 *
 * <p>If a run did not measure a configuration, the cell is left empty, because Otava would mistake
 * a zero for a performance change. Note that Otava refuses to analyse a column that has empty
 * cells.
 */
final class OtavaExporter {
  private static final List<String> ATTRIBUTES =
      List.of("time", "commit", "run", "profile", "version", "fingerprint");

  private OtavaExporter() {}

  static List<ExportFile> export(List<ExportedRun> runs) {
    List<Map<String, Object>> rows =
        runs.stream()
            .sorted(Comparator.comparing(run -> run.run().startedAt()))
            .map(OtavaExporter::row)
            .toList();
    return List.of(new ExportFile("otava.csv", Csv.table(ATTRIBUTES, rows)));
  }

  private static Map<String, Object> row(ExportedRun run) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("time", run.run().startedAt().truncatedTo(ChronoUnit.SECONDS).toString());
    row.put("commit", run.commit());
    row.put("run", run.run().id());
    row.put("profile", run.run().profileName());
    row.put("version", run.run().toolVersion());
    row.put("fingerprint", run.environment().fingerprint());
    for (PointSeries series : run.points()) {
      for (ExportMetric metric : series.metrics()) {
        String column = PointName.of(series.point()) + "/" + metric.field();
        row.put(column, series.median(metric).median());
      }
    }
    return row;
  }
}
