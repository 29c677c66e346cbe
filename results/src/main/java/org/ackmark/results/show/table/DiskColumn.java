package org.ackmark.results.show.table;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.machines.DurableLog;
import org.ackmark.results.judge.machines.MeasuredDisk;
import org.ackmark.results.judge.machines.Method;
import org.ackmark.results.judge.machines.Price;
import org.ackmark.results.judge.machines.RankedDisk;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Target;
import org.ackmark.results.text.Columns;

/**
 * The columns of the disk ranking table, in display order. Some columns appear only on screen, and
 * others only in exported files.
 */
public enum DiskColumn {
  HOST("host", "", "host", row -> row.disk().host()),
  VERDICT("verdict", "", "verdict", RankedDisk::verdict),
  ONE_WRITER(
      "commitsPerSecond1Writer",
      "commits/s",
      "at 1",
      row -> of(row.disk().oneWriter(), DurableLog::commitsPerSecond)),
  MANY_WRITERS(
      "commitsPerSecond64Writers", "", null, row -> of(with64(row), DurableLog::commitsPerSecond)),
  RANKED(
      "commitsPerSecond",
      "commits/s",
      "at N",
      row -> of(row.disk().manyWriters(), DurableLog::commitsPerSecond)),
  LOST("lost", "", "lost", row -> lost(row.disk())),
  PER_PRICE(
      "commitsPerSecondPerPrice", "commits/s", "per price", RankedDisk::commitsPerSecondPerPrice),
  PRICE("price", "", "price", row -> of(row.price(), Price::text)),
  LOGS(null, "", "logs", row -> logs(row.disk())),
  REPLICATED(null, "", "replicated, at N", row -> replicated(row.disk().replicated())),
  SYNC_P50("fdatasyncP50Ns", "fdatasync", "p50", row -> row.disk().fdatasync().p50Ns()),
  SYNC_P99("fdatasyncP99Ns", "fdatasync", "p99", row -> row.disk().fdatasync().p99Ns()),
  SYNC_MAX("fdatasyncMaxNs", "fdatasync", "max", row -> row.disk().fdatasync().maxNs()),
  FLUSHES("deviceFlushesPerSync", "flushes", "per sync", row -> row.disk().deviceFlushesPerSync()),
  FILE_SYSTEM("fileSystem", "", "file system", row -> of(row.disk().target(), Target::fileSystem)),
  DISK("disk", "", "disk", row -> model(row.disk())),
  WRITE_CACHE("writeCache", "", "write cache", row -> of(row.disk().device(), Device::writeCache)),
  FUA("fua", "", "FUA", row -> of(row.disk().device(), Device::fua)),
  ONE_WRITER_LOG(
      "variant1Writer", "", null, row -> of(row.disk().oneWriter(), DurableLog::variant)),
  MANY_WRITERS_LOG("variant64Writers", "", null, row -> of(with64(row), DurableLog::variant)),
  RUN("run", "", null, row -> row.disk().run().id()),
  STARTED("startedAt", "", null, row -> row.disk().run().startedAt().toString()),
  VERSION("version", "", null, row -> row.disk().version()),
  METHOD("methodVersion", "", null, row -> row.disk().method().methodVersion()),
  PROFILE("profileName", "", null, row -> row.disk().method().profileName()),
  RECORD("recordBytes", "", null, row -> of(row.disk().method().work(), Work::recordBytes)),
  OBSERVATION("observationNs", "", null, row -> row.disk().method().observationNs()),
  REMARKS(
      "remarks",
      "",
      null,
      row -> row.remarks().isEmpty() ? null : String.join("; ", row.remarks())),
  WRITERS("writers", "", null, row -> row.disk().method().writers());

  private final String field;
  private final String above;
  private final String head;

  @SuppressWarnings("ImmutableEnumChecker") // stateless functions
  private final Function<RankedDisk, Object> value;

  DiskColumn(String field, String above, String head, Function<RankedDisk, Object> value) {
    this.field = field;
    this.above = above;
    this.head = head;
    this.value = value;
  }

  /** Returns the columns to display, without those that would be empty. */
  public static List<DiskColumn> shown(List<RankedDisk> rows) {
    return List.of(values()).stream()
        .filter(column -> column.head != null)
        .filter(column -> rows.stream().map(column.value).anyMatch(Objects::nonNull))
        .toList();
  }

  /** Returns the columns of exported files, including empty ones. */
  public static List<DiskColumn> recorded() {
    return Stream.of(values()).filter(column -> column.field != null).toList();
  }

  public String field() {
    return field;
  }

  public String title() {
    return (above + " " + head).strip();
  }

  /** Returns the text, number or boolean in a row; null if it is unknown. */
  public Object value(RankedDisk row) {
    return value.apply(row);
  }

  /** Returns the value in a row, formatted for people. */
  public String text(RankedDisk row) {
    return switch (value.apply(row)) {
      case null -> Quantities.NONE;
      case Number number -> Quantities.metricValue(field, number);
      case Boolean yes -> yes ? "yes" : "no";
      case Object text -> text.toString();
    };
  }

  /** Exactly the columns of numbers have a two-line heading. */
  void addTo(Columns<RankedDisk> columns, Method method) {
    Columns.Kind kind = above.isEmpty() ? Columns.Kind.TEXT : Columns.Kind.NUMBER;
    columns
        .add(above, head.replace("at N", "at " + method.writers()), kind, this::text)
        .exactly(value);
  }

  private static DurableLog with64(RankedDisk row) {
    return row.disk().method().writers() == MeasuredDisk.MANY ? row.disk().manyWriters() : null;
  }

  private static String replicated(DurableLog log) {
    if (log == null) {
      return null;
    }
    Replication on = Replication.of(log.row().point()).orElseThrow();
    String rate = Quantities.rate(log.commitsPerSecond());
    return "%s/s: %s %s of %s, %s"
        .formatted(rate, log.variant(), on.writeQuorum(), on.replicas(), on.placement());
  }

  private static String logs(MeasuredDisk disk) {
    List<String> names =
        Stream.of(disk.oneWriter(), disk.manyWriters())
            .filter(Objects::nonNull)
            .map(log -> log.row().point().variantWithQuorum())
            .distinct()
            .toList();
    return names.isEmpty() ? null : String.join(", ", names);
  }

  private static String lost(MeasuredDisk disk) {
    DurableLog log = disk.log();
    if (log == null) {
      return disk.losesData() ? LossLabels.BROKEN : null;
    }
    if (!disk.lossKnown().passed()) {
      return disk.ignoresFlushes() ? LossLabels.UNBOUNDED : "untested";
    }
    if (log.storeKeptAll()) {
      return LossLabels.NONE + " (simulated)";
    }
    boolean simulated = log.loss().crashClass() == CrashClass.SIMULATED;
    return LossLabels.lost(log.loss()) + (simulated ? " (simulated)" : "");
  }

  /** Returns a fact about something that may be missing, or null if it is. */
  private static <T> Object of(T subject, Function<T, Object> fact) {
    return subject == null ? null : fact.apply(subject);
  }

  /** Describes the device by its model or, as virtual disks have none, by kind and size. */
  private static String model(MeasuredDisk disk) {
    Device device = disk.device();
    if (device == null) {
      return null;
    }
    boolean file = disk.target().devices().stream().anyMatch(each -> each.kind().equals("loop"));
    String size = device.sizeBytes() == null ? "" : ", " + Quantities.size(device.sizeBytes());
    String name = device.model() == null ? device.kind() + size : device.model();
    return file ? "file on " + name : name;
  }
}
