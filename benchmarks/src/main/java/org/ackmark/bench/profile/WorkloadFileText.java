package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.model.Quantities;

/** Writes a {@link WatchedWorkload} as YAML. Has no side effects. */
final class WorkloadFileText {
  private final List<String> lines = new ArrayList<>();

  String all(WatchedWorkload workload) {
    lines.add("# A program's writes and syncs on one disk. To test another disk with them:");
    lines.add("#   ackmark check --workload " + WatchedWorkload.FILE);
    lines.add("version: " + WatchedWorkload.VERSION);
    lines.add("program: " + quoted(workload.program()));
    if (workload.watchedNs() > 0) {
      lines.add("watchedFor: " + Quantity.ofNs(workload.watchedNs()));
    }
    if (workload.watchedDisk() != null) {
      commented(
          "watchedDisk: " + quoted(workload.watchedDisk()),
          "a hash; delete it if you change the load");
    }
    if (workload.cpuBusyPercent() > 0) {
      commented(
          "cpuBusyPercent: " + workload.cpuBusyPercent(),
          "delete it to time the disk with idle CPUs");
    }
    if (workload.oneSyncAtATime()) {
      commented("oneSyncAtATime: true", "syncs of these files never overlap");
    }
    commented("files:", "the first is the log, used by load and tune");
    workload.files().forEach(this::entry);
    phrases("leftOut:", "traced I/O that is not listed above", workload.leftOut());
    if (workload.leftOutPercent() > 0) {
      commented(
          "leftOutPercent: " + workload.leftOutPercent(),
          "share of the program's I/O on this disk");
    }
    phrases("unseen:", "missing above; prevents a pass in ackmark check", workload.unseen());
    return String.join("\n", lines) + "\n";
  }

  private void phrases(String key, String comment, List<String> phrases) {
    if (!phrases.isEmpty()) {
      commented(key, comment);
      phrases.forEach(phrase -> lines.add("  - " + quoted(phrase)));
    }
  }

  private void entry(WatchedFiles files) {
    lines.add("  - name: " + quoted(files.name()));
    key("sync", files.sync() == null ? WorkloadFileReader.NEVER : files.sync().label());
    commented("    direct: " + files.direct(), "O_DIRECT");
    commented("    blocks: " + files.blocks().label(), "overwritten, reserved or growing");
    key("writeRate", rate(files.writesPerSecond()));
    commented(
        "    bytesPerWrite: " + Quantity.ofBytes(files.bytesPerWrite()),
        "the mean; in total " + Quantities.size(Math.round(files.bytesPerSecond())) + "/s");
    FileShape shape = files.shape();
    if (shape.bursts() != null) {
      key("bursts", shape.bursts().toString());
    }
    if (shape.bytesPerWriteBack() > 0) {
      commented(
          "    bytesPerWriteBack: " + Quantity.ofBytes(shape.bytesPerWriteBack()),
          "sync_file_range");
    }
    if (files.sync() == null) {
      return;
    }
    key("syncRate", rate(files.syncsPerSecond()));
    if (files.peakSyncsPerSecond() > 0) {
      commented("    peakSyncRate: " + rate(files.peakSyncsPerSecond()), "in the busiest second");
    }
    commented("    bytesPerSync: " + Quantity.ofBytes(files.bytesPerSync()), "the median");
    if (shape.sizes() != null) {
      key("syncSizes", String.join(", ", shape.sizes().items()));
    }
    if (shape.syncPeriodNs() > 0) {
      commented(
          "    syncPeriod: " + Quantity.ofNs(shape.syncPeriodNs()), "between rounds of syncs");
    }
    key("concurrentSyncs", Integer.toString(files.concurrentSyncs()));
    if (files.watchedP50Ns() != null) {
      commented(
          "    watchedP50: " + Quantity.ofNs(files.watchedP50Ns()),
          "observed sync latency, for comparison");
    }
    if (files.watchedP99Ns() != null) {
      key("watchedP99", Quantity.ofNs(files.watchedP99Ns()));
    }
    if (shape.watchedMaxNs() != null) {
      key("watchedMax", Quantity.ofNs(shape.watchedMaxNs()));
    }
  }

  private void key(String key, String value) {
    lines.add("    " + key + ": " + value);
  }

  private void commented(String line, String comment) {
    lines.add(String.format("%-29s # %s", line, comment));
  }

  /** Two decimals at most: a third would make the point look like a thousands separator. */
  private static String rate(double perSecond) {
    return Quantities.plain(Math.rint(100 * perSecond) / 100) + "/s";
  }

  /** Escapes all but printable ASCII, letters and digits, so no name can end its line or value. */
  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int point : text.codePoints().toArray()) {
      if (point == '"' || point == '\\') {
        quoted.append('\\').appendCodePoint(point);
      } else if ((point >= ' ' && point <= '~') || Character.isLetterOrDigit(point)) {
        quoted.appendCodePoint(point);
      } else {
        quoted.append(String.format(Locale.ROOT, point > 0xffff ? "\\U%08x" : "\\u%04x", point));
      }
    }
    return quoted.append('"').toString();
  }
}
