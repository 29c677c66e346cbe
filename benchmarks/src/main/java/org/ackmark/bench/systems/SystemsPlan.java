package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * What {@code ackmark systems --dry-run} shows. Immutable.
 *
 * @param costNs the estimated time of the benchmarks; absent without {@code --cost}
 * @param measureNs the time for crash tests; absent without {@code --measure}
 */
record SystemsPlan(List<Entry> settings, Long costNs, Long measureNs) {
  /** A guess for copying a system's files, starting it and letting the disk settle. */
  private static final long START_NS = 1_200_000_000;

  /**
   * One setting.
   *
   * @param version absent if the system is not installed, and will be skipped
   */
  record Entry(String system, String setting, String version) {}

  /** Asks each system for its version, and blocks meanwhile. */
  static SystemsPlan of(List<ListedSetting> listed, boolean cost, Long measureNs)
      throws IOException, InterruptedException {
    List<Entry> entries = new ArrayList<>();
    long costNs = 0;
    for (ListedSetting each : listed) {
      Entry entry = new Entry(each.system(), each.setting(), each.version().orElse(null));
      entries.add(entry);
      if (entry.version != null && each.kind() == ListedSetting.Kind.EXEC) {
        costNs += CostRuns.BLOCKS * (CostRuns.BLOCK_NS + START_NS);
      }
    }
    return new SystemsPlan(entries, cost ? costNs : null, measureNs);
  }

  Document document() {
    Document text = new Document();
    if (costNs != null) {
      text.paragraph(
          "Benchmarks: about %s, with one client; the settings of a system are interleaved in %s blocks."
              .formatted(Quantities.duration(costNs), CostRuns.BLOCKS));
    }
    if (measureNs != null) {
      text.paragraph("Crash tests: up to about " + Quantities.duration(measureNs) + ".");
    }
    return text.space()
        .table(
            Columns.of(settings)
                .text("system", Entry::system)
                .text("version", it -> it.version == null ? "not installed" : it.version)
                .sentence("setting", Entry::setting));
  }
}
