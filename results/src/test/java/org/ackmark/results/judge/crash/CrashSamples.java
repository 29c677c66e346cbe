package org.ackmark.results.judge.crash;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Samples;

/** Sample crash results with made-up values. */
public final class CrashSamples {
  public static final String CODE = "0f1e2d3c4b5a6978";
  public static final long LAG_NS = 20_000_000;
  public static final long LAG_BYTES = 4 << 20;

  private static final long MS = 1_000_000;

  private CrashSamples() {}

  /** A log without a bound for what it may lose. */
  public static CrashedLog log(String variant, Guarantee guarantee) {
    return new CrashedLog(variant, guarantee, Parameters.none(), CODE, null, null, null);
  }

  /** A log that states what it may lose. */
  public static CrashedLog async() {
    Parameters knobs = Parameters.of(Map.of("lagNs", LAG_NS, "lagBytes", LAG_BYTES));
    return new CrashedLog("async", Guarantee.PROCESS_CRASH, knobs, CODE, LAG_NS, LAG_BYTES, null);
  }

  /** Every acknowledged record was there in every state. */
  public static CrashOutcome nothingLost(int runs) {
    return new CrashOutcome(
        runs,
        12_400,
        11_870,
        new Spread(512, 980, 1_024),
        0,
        Spread.ZERO,
        Spread.ZERO,
        Spread.ZERO,
        Spread.ZERO,
        0,
        0,
        0,
        0,
        0L,
        0L,
        new Spread(9 * MS, 14 * MS, 31 * MS),
        null,
        CrashOutcome.METHOD_VERSION,
        null);
  }

  /** Some states lost records, at most over that time. */
  public static CrashOutcome lost(long records, long windowMs) {
    return lost(
        records,
        new Spread(0, windowMs * MS / 2, windowMs * MS),
        new Spread(0, windowMs * MS / 2 + MS, windowMs * MS + MS));
  }

  /** Returns simulated power cuts of sync, group, async and mmap, which have no times. */
  public static CrashResult simulated() {
    return result(
        simulated(log("sync", Guarantee.POWER_LOSS), nothingLost(24)),
        simulated(log("group", Guarantee.POWER_LOSS), nothingLost(24)),
        simulated(async(), lost(40, null, null)),
        simulated(log("mmap", Guarantee.PROCESS_CRASH), lost(800, null, null)));
  }

  private static CrashRow simulated(CrashedLog log, CrashOutcome outcome) {
    return CrashRow.of(log, CrashClass.SIMULATED, "posix-worst", outcome);
  }

  private static CrashOutcome lost(long records, Spread windowNs, Spread ageNs) {
    return new CrashOutcome(
        24,
        12_400,
        11_870,
        new Spread(512, 980, 1_024),
        4_100,
        new Spread(0, records / 2, records),
        new Spread(0, records * 64, records * 128),
        windowNs,
        ageNs,
        0,
        0,
        0,
        0,
        0L,
        0L,
        new Spread(9 * MS, 14 * MS, 31 * MS),
        null,
        CrashOutcome.METHOD_VERSION,
        null);
  }

  /** Returns the lying-flush control, passed or failed. */
  public static CrashControl lyingFlush(String fileSystem, boolean seen) {
    return new CrashControl(
        "lying flush",
        CrashClass.POWER,
        fileSystem,
        "sync loses records or does not start",
        seen ? "lost 412 records" : "lost nothing",
        seen);
  }

  /** A state that broke a promise. */
  public static FailingState failure(String variant) {
    return new FailingState(
        variant,
        CrashClass.POWER,
        "ext4",
        "record 4711 was acknowledged and is missing",
        4711L,
        "epoch 12, write 340",
        "writes 338, 339",
        "write 340, 512 bytes at 81920",
        "ackmark crash --replay crash/group-ext4-4711.replay",
        null,
        null);
  }

  /** A result in which two kinds of crash lost a write to this file, which was synced too late. */
  public static CrashResult diagnosed(String file) {
    Diagnosis why =
        new Diagnosis(
            List.of(
                new Cause("wal", "rename", "the folder `wal` was not synced after a rename", false),
                new Cause(file, "write", "`ack 41` came before any sync of `" + file + "`", true)),
            List.of("512 bytes of `" + file + "`"),
            new Timeline(
                List.of(
                    new Timeline.Event(
                        Timeline.Kind.NAME, "wal", "rename", -9 * MS, -9 * MS, false),
                    new Timeline.Event(Timeline.Kind.FLUSH, null, "flush", -8 * MS, -7 * MS, false),
                    new Timeline.Event(Timeline.Kind.WRITE, file, "write", -3 * MS, -3 * MS, true),
                    new Timeline.Event(Timeline.Kind.ACK, null, "ack 41", -2 * MS, -2 * MS, true),
                    new Timeline.Event(Timeline.Kind.SYNC, file, "fsync", -MS / 2, MS, false),
                    new Timeline.Event(Timeline.Kind.CUT, null, "cut", 0, 0, false))),
            null);
    List<CrashClass> crashes = List.of(CrashClass.KERNEL, CrashClass.POWER);
    CrashedLog log = log("app", Guarantee.POWER_LOSS);
    return CrashResult.of(
        Samples.run(),
        "Linux 6.18.44",
        Samples.START,
        Parameters.none(),
        crashes.stream().map(crash -> CrashRow.of(log, crash, "ext4", lost(1, 1))).toList(),
        List.of(lyingFlush("ext4", true)),
        crashes.stream()
            .map(crash ->
                new FailingState(
                    "app",
                    crash,
                    "ext4",
                    failure("app").found(),
                    null,
                    "event 9",
                    null,
                    null,
                    "ackmark crash --replay " + crash.label() + ".gz",
                    why,
                    null))
            .toList(),
        List.of());
  }

  /** Returns a result that also has commit costs. */
  public static CrashResult costing(CrashResult result, Observation... costs) {
    return new CrashResult(
        result.id(),
        result.toolVersion(),
        result.git(),
        result.kernel(),
        result.seed(),
        result.command(),
        result.startedAt(),
        result.endedAt(),
        result.workload(),
        result.rows(),
        result.controls(),
        result.failures(),
        List.of(costs),
        result.warnings(),
        result.answer(),
        result.covered());
  }

  /** A result with those rows, and controls for ext4 as they should be. */
  public static CrashResult result(CrashRow... rows) {
    return result(Samples.START, List.of(rows), List.of(lyingFlush("ext4", true)));
  }

  /** Returns a result with the given start time. */
  public static CrashResult result(
      Instant startedAt, List<CrashRow> rows, List<CrashControl> controls) {
    Run like = Samples.run();
    Run run =
        Run.started(
            "crash-" + startedAt.getEpochSecond(),
            like.methodVersion(),
            like.toolVersion(),
            "crash",
            like.profile(),
            like.seed(),
            List.of("ackmark", "crash", "--class", "power"),
            like.git(),
            startedAt);
    List<FailingState> failures =
        rows.stream().filter(CrashRow::broken).map(row -> failure(row.log().variant())).toList();
    return CrashResult.of(
        run,
        "Linux 6.18.44",
        startedAt.plusSeconds(240),
        Parameters.of(Map.of("recordBytes", 128, "segmentBytes", 65_536)),
        rows,
        controls,
        failures,
        List.of());
  }
}
