package org.ackmark.bench.scenario;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;

/**
 * I/O beside a log that comes in bursts, such as a checkpoint. Each burst ends with an {@code
 * fsync}. Immutable.
 *
 * @param bytes what a burst writes
 * @param periodNs the time from the start of one burst to that of the next
 * @param withinNs the time over which its writes are spread; 0 for full speed
 * @param syncBytes the bytes between further syncs; 0 for none
 * @param writeBackBytes the bytes after which write-back is started; 0 for never
 * @param newFile whether each burst writes a new file and deletes the last one
 * @param reads whether a burst reads as many bytes from the device as it writes
 */
public record BackgroundIo(
    long bytes,
    long periodNs,
    long withinNs,
    long writeBytes,
    long syncBytes,
    long writeBackBytes,
    boolean newFile,
    boolean reads) {
  public static final String HELP =
      "Measure alone and beside this background I/O: checkpoint, compaction, or bursts such as"
          + " 'bytes=256MiB period=5s syncEvery=4MiB', or off. See benchmarks/docs/background.md.";

  public static final long MIN_BYTES = 1 << 20;
  public static final long MAX_BYTES = 64L << 30;
  public static final long MIN_WRITE_BYTES = 512;
  public static final long MAX_WRITE_BYTES = 16 << 20;
  public static final long MIN_SYNC_BYTES = 4096;
  public static final long MIN_PERIOD_NS = 100_000_000;

  /** The period of the presets. Real pauses are longer, but a measurement has only seconds. */
  public static final long USUAL_PERIOD_NS = 2_000_000_000;

  /** PostgreSQL 15 with its default buffers, during a checkpoint that is not spread. */
  public static final BackgroundIo CHECKPOINT =
      new BackgroundIo(128 << 20, USUAL_PERIOD_NS, 0, 8 << 10, 0, 256 << 10, false, false);

  /** One job of RocksDB with its default options. */
  public static final BackgroundIo COMPACTION =
      new BackgroundIo(64 << 20, USUAL_PERIOD_NS, 0, 1 << 20, 0, 0, true, true);

  private static final BackgroundIo PLAIN = new BackgroundIo(0, 0, 0, 1 << 20, 0, 0, false, false);
  private static final Map<String, BackgroundIo> PRESETS =
      new TreeMap<>(Map.of("checkpoint", CHECKPOINT, "compaction", COMPACTION));
  private static final List<String> KEYS =
      List.of(
          "preset",
          "bytes",
          "period",
          "within",
          "writeBytes",
          "syncEvery",
          "writeBackEvery",
          "file",
          "reads");

  /** Reads a mapping, or a text such as {@code checkpoint period=5s}. */
  public static BackgroundIo read(YamlNode node) {
    Fields fields = Settings.of(node, "preset", KEYS);
    BackgroundIo base =
        fields.one("preset", Rule.choice(PRESETS.keySet(), name -> name).map(PRESETS::get), PLAIN);
    Rule<Long> size = Rule.between(Quantity.ofBytes(MIN_BYTES), Quantity.ofBytes(MAX_BYTES));
    Rule<Long> period = Rule.between(Quantity.ofNs(MIN_PERIOD_NS), "10min");
    Rule<Long> every =
        Rule.orOff(Rule.between(Quantity.ofBytes(MIN_SYNC_BYTES), Quantity.ofBytes(MAX_BYTES)));
    boolean plain = base.equals(PLAIN);
    long bytes = plain ? fields.required("bytes", size) : fields.one("bytes", size, base.bytes);
    long periodNs =
        plain ? fields.required("period", period) : fields.one("period", period, base.periodNs);
    if (bytes * 1e9 / periodNs > MAX_BYTES) {
      throw new UsageException(
          node.place(),
          "'bytes' and 'period' ask for more than %s/s; lengthen the period"
              .formatted(Quantity.ofBytes(MAX_BYTES)));
    }
    return new BackgroundIo(
        bytes,
        periodNs,
        fields.one(
            "within",
            Rule.between("0s", "10min")
                .demanding(ns -> ns <= periodNs, "must not be longer than 'period'"),
            0L),
        fields.one(
            "writeBytes",
            Rule.between(Quantity.ofBytes(MIN_WRITE_BYTES), Quantity.ofBytes(MAX_WRITE_BYTES)),
            base.writeBytes),
        fields.one("syncEvery", every, base.syncBytes),
        fields.one("writeBackEvery", every, base.writeBackBytes),
        fields.one("file", Rule.choice(List.of(false, true), BackgroundIo::file), base.newFile),
        fields.one("reads", Rule.trueOrFalse(), base.reads));
  }

  private static String file(boolean isNew) {
    return isNew ? "new" : "overwritten";
  }

  /** Returns the shortest time of whole periods that is at least {@code ns}. */
  public long windowNs(long ns) {
    return Math.ceilDiv(ns, periodNs) * periodNs;
  }

  /** Returns the most that it writes in a {@linkplain #windowNs window}. */
  public long writtenBytes(long ns) {
    return Math.ceilDiv(ns, periodNs) * bytes;
  }

  public long occupiedBytes() {
    return newFile ? 2 * bytes : bytes;
  }

  public double bytesPerSecond() {
    return bytes * 1e9 / periodNs;
  }

  /** Returns the shortest text from which {@link #read} makes it. */
  @Override
  public String toString() {
    Stream<String> ofPresets =
        PRESETS.entrySet().stream()
            .map(preset -> (preset.getKey() + " " + changesTo(preset.getValue())).strip());
    return Stream.concat(ofPresets, Stream.of(changesTo(PLAIN)))
        .min(Comparator.comparingInt(String::length))
        .orElseThrow();
  }

  private String changesTo(BackgroundIo base) {
    return settings().stream()
        .filter(each -> !base.settings().contains(each))
        .collect(Collectors.joining(" "));
  }

  private List<String> settings() {
    return List.of(
        "bytes=" + Quantity.ofBytes(bytes),
        "period=" + Quantity.ofNs(periodNs),
        "within=" + Quantity.ofNs(withinNs),
        "writeBytes=" + Quantity.ofBytes(writeBytes),
        "syncEvery=" + (syncBytes == 0 ? "off" : Quantity.ofBytes(syncBytes)),
        "writeBackEvery=" + (writeBackBytes == 0 ? "off" : Quantity.ofBytes(writeBackBytes)),
        "file=" + file(newFile),
        "reads=" + reads);
  }
}
