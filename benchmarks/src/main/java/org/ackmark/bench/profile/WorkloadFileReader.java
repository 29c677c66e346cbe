package org.ackmark.bench.profile;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.machine.probe.CpuLoad;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.SyncMethod;

/** Parses and validates a {@link WatchedWorkload} file. Each error includes its source location. */
final class WorkloadFileReader {
  static final String NEVER = "never";

  static final List<SyncMethod> METHODS =
      List.of(SyncMethod.FSYNC, SyncMethod.FDATASYNC, SyncMethod.DSYNC, SyncMethod.MSYNC);

  static final List<String> KEYS =
      List.of(
          "version",
          "program",
          "oneSyncAtATime",
          "files",
          "leftOut",
          "leftOutPercent",
          "unseen",
          "watchedFor",
          "watchedDisk",
          "cpuBusyPercent");

  private static final List<String> SYNC_KEYS =
      Stream.concat(
              Stream.of(
                  "syncRate",
                  "peakSyncRate",
                  "bytesPerSync",
                  "concurrentSyncs",
                  "watchedP50",
                  "watchedP99"),
              FileShape.SYNC_KEYS.stream())
          .toList();

  static final List<String> ENTRY_KEYS =
      Stream.of(
              List.of("name", "sync", "direct", "blocks", "writeRate", "bytesPerWrite"),
              FileShape.KEYS,
              SYNC_KEYS)
          .flatMap(List::stream)
          .toList();

  private static final int MAX_ENTRIES = 16;

  private static final Rule<Optional<SyncMethod>> SYNC =
      Rule.choice(
          Stream.concat(METHODS.stream().map(Optional::of), Stream.of(Optional.<SyncMethod>empty()))
              .toList(),
          method -> method.map(SyncMethod::label).orElse(NEVER));

  private static final Rule<Double> RATE =
      ((Rule<Double>) WorkloadFileReader::perSecond)
          .demanding(
              rate -> rate >= WatchedFiles.MIN_PER_SECOND && rate <= WatchedFiles.MAX_PER_SECOND,
              "must be from 0.01/s to 10M/s");

  private static final String MAX_BYTES = Quantity.ofBytes(WatchedFiles.MAX_BYTES);
  private static final Rule<Long> TIME = Rule.between("0ns", "24h");

  private WorkloadFileReader() {}

  static WatchedWorkload read(Path file) {
    Mapping root = YamlReader.read(file, "workload file");
    // The version comes first: a later one may have keys that this one doesn't know.
    new Fields(root)
        .required(
            "version",
            Rule.text()
                .demanding(
                    List.of("1", Integer.toString(WatchedWorkload.VERSION))::contains,
                    "must be 1 or " + WatchedWorkload.VERSION + " for this release of Ackmark"));
    Fields fields = new Fields(root, KEYS);
    List<YamlNode> items = fields.requiredItems("files");
    if (items.size() > MAX_ENTRIES) {
      throw new UsageException(
          items.get(MAX_ENTRIES).place(), "'files' has more than " + MAX_ENTRIES + " entries");
    }
    boolean oneAtATime = fields.one("oneSyncAtATime", Rule.trueOrFalse(), false);
    List<Fields> entries =
        items.stream()
            .map(item -> new Fields(item.mapping("an entry of 'files'"), ENTRY_KEYS))
            .toList();
    WatchedWorkload workload =
        new WatchedWorkload(
            fields.one("program", Rule.text(), "the workload"),
            oneAtATime,
            entries.stream().map(entry -> entry(entry, oneAtATime)).toList(),
            fields.many("leftOut", Rule.text(), List.of()),
            fields.one("leftOutPercent", Rule.count(0, WatchedWorkload.MAX_LEFT_OUT_PERCENT), 0),
            fields.many("unseen", Rule.text(), List.of()),
            fields.one("watchedFor", TIME, 0L),
            fields.one("watchedDisk", Rule.text(), null),
            fields.one("cpuBusyPercent", Rule.count(0, CpuLoad.MAX_PERCENT), 0));
    WorkloadContradictions.reject(workload, entries);
    return workload;
  }

  private static WatchedFiles entry(Fields fields, boolean oneAtATime) {
    String name = fields.required("name", Rule.text());
    SyncMethod sync = fields.required("sync", SYNC).orElse(null);
    boolean mapped = sync == SyncMethod.MSYNC;
    boolean direct =
        fields.one(
            "direct",
            Rule.trueOrFalse().demanding(is -> !(is && mapped), "must be false with msync"),
            false);
    Blocks blocks =
        fields.one(
            "blocks",
            Rule.constant(Blocks.class)
                .demanding(
                    are -> !mapped || are == Blocks.OVERWRITTEN,
                    "must be 'overwritten' with msync"),
            Blocks.OVERWRITTEN);
    Rule<Long> writeBytes = Rule.between("1B", MAX_BYTES);
    if (sync == null) {
      SYNC_KEYS.forEach(
          key -> fields.refuseIfGiven(key, "has no meaning with 'sync: " + NEVER + "'"));
      double writes = fields.required("writeRate", RATE);
      long bytes = fields.required("bytesPerWrite", writeBytes);
      return new WatchedFiles(
          name,
          null,
          direct,
          blocks,
          writes,
          bytes,
          0,
          0,
          0,
          1,
          null,
          null,
          FileShape.read(fields));
    }
    double syncs = fields.required("syncRate", RATE);
    long bytesPerSync = fields.required("bytesPerSync", Rule.between("0B", MAX_BYTES));
    double writes = fields.one("writeRate", RATE, syncs);
    double peak = fields.one("peakSyncRate", RATE, 0.0);
    FileShape shape = FileShape.read(fields);
    long meanBytes = shape.sizes() == null ? bytesPerSync : shape.sizes().meanBytes();
    long evenBytes = Math.clamp(Math.round(meanBytes * syncs / writes), 1, WatchedFiles.MAX_BYTES);
    Rule<Integer> threads =
        Rule.count(1, WatchedFiles.MAX_CONCURRENT)
            .demanding(count -> count == 1 || !oneAtATime, "must be 1 with 'oneSyncAtATime'");
    return new WatchedFiles(
        name,
        sync,
        direct,
        blocks,
        writes,
        fields.one("bytesPerWrite", writeBytes, evenBytes),
        syncs,
        peak == 0 ? 0 : Math.max(peak, syncs), // users raise the mean to try a higher load
        bytesPerSync,
        fields.one("concurrentSyncs", threads, 1),
        fields.one("watchedP50", TIME, null),
        fields.one("watchedP99", TIME, null),
        shape);
  }

  /** Unlike the rate of a load, this one may have a fraction: a sync every two seconds is 0.5/s. */
  private static double perSecond(String text) {
    Quantity.requireOneReading(text);
    return text.matches("[0-9]{1,9}\\.[0-9]{1,9} ?/s")
        ? Double.parseDouble(text.substring(0, text.indexOf('/')))
        : Quantity.perSecond(text);
  }
}
