package org.ackmark.bench.run;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.WalOptions;

/**
 * The estimated duration of a benchmark run, and the bytes that it writes to the device: at most,
 * and probably. Immutable.
 */
record Estimate(Schedule schedule, long timeNs, long maxBytes, long likelyBytes) {
  static Estimate of(
      Profile profile, JvmReuse reuse, Schedule schedule, CostModel cost, DiskSpeed disk) {
    int probes = schedule.blocks().size() + 1;
    double timeNs = (double) probes * cost.probeNs();
    double bytes = (double) probes * cost.probeBytes() + stockBytes(schedule, profile.limits());
    double likely = bytes / 2;
    Set<String> running = new HashSet<>();

    for (List<Point> block : schedule.blocks()) {
      for (Point point : block) {
        Limits limits = profile.limitsOf(point);
        WindowCost window = new WindowCost(point, reuse, disk);

        double windowNs = (double) point.scenario().windowNs(window.likelyLimits().timeNs());
        if (reuse.rehearses(point)) {
          double eachNs = window.rehearsedNs(windowNs);
          timeNs += eachNs;
          if (running.add(reuse.jvm(point))) {
            Estimate rehearsal = ofRehearsal(reuse.jvm(point), reuse, schedule, disk);
            timeNs += rehearsal.timeNs;
            likely += rehearsal.likelyBytes;
          }
          double rehearsals = 1 + reuse.rehearsalNs() / eachNs / block.size();
          bytes += cost.maxBytes(point, limits, false) * (1 + rehearsals / profile.blocks());
          likely += window.bytes(windowNs);
          continue;
        }
        boolean fresh = !reuse.includes(point) || running.add(WarmWorkers.key(point.log()));
        bytes += cost.maxBytes(point, limits, fresh);
        likely += Math.min(cost.maxBytes(point, limits, fresh), window.bytes(windowNs));
        timeNs += observationNs(point, reuse, disk, cost, fresh);
      }
      if (!reuse.acrossBlocks()) {
        running.clear();
      }
    }
    return new Estimate(schedule, (long) timeNs, (long) bytes, (long) likely);
  }

  /** Returns the time of one observation in the middle of a run. */
  static double observationNs(Point point, JvmReuse reuse, DiskSpeed disk) {
    return observationNs(point, reuse, disk, CostModel.TYPICAL, !reuse.includes(point));
  }

  private static double observationNs(
      Point point, JvmReuse reuse, DiskSpeed disk, CostModel cost, boolean freshJvm) {
    Limits limits = reuse.profile().limitsOf(point);
    WindowCost window = new WindowCost(point, reuse, disk);
    double windowNs = (double) point.scenario().windowNs(limits.timeNs());
    return reuse.rehearses(point)
        ? window.rehearsedNs(windowNs)
        : cost.timeNs(point, limits, freshJvm)
            + window.extensionNs(windowNs)
            + reuse.warmUp(point, limits, freshJvm).expectedNs(point.log(), freshJvm);
  }

  /**
   * A rehearsal fills the stock of segments, and runs the essential points of its JVM at least
   * once.
   */
  private static Estimate ofRehearsal(
      String jvm, JvmReuse reuse, Schedule schedule, DiskSpeed disk) {
    double roundNs = 0;
    double roundBytes = 0;
    for (Point point :
        Rehearsal.essential(schedule.blocks().stream().flatMap(List::stream).distinct().toList())) {
      if (reuse.jvm(point).equals(jvm)) {
        Limits limits = Rehearsal.limits(reuse.profile().limitsOf(point));
        JvmReuse shorter = new JvmReuse(reuse.method(), reuse.profile().withLimits(limits));
        WindowCost window = new WindowCost(point, shorter, disk);
        roundNs += window.rehearsedNs(2.0 * limits.timeNs());
        roundBytes += window.bytes(2.0 * limits.timeNs());
      }
    }
    double startNs =
        CostModel.COLD_JVM_NS
            + stockBytes(schedule, reuse.profile().limits()) / 2 / disk.bytesPerNs();
    double rounds = Math.max(1, (reuse.rehearsalNs() - startNs) / roundNs);
    return new Estimate(
        schedule, (long) (startNs + rounds * roundNs), 0, (long) (rounds * roundBytes));
  }

  /** Recycled segments are filled once for all logs that share a directory. */
  private static double stockBytes(Schedule schedule, Limits limits) {
    Map<List<Object>, Double> byFolder = new HashMap<>();
    for (PlannedObservation planned : schedule.observations()) {
      Point point = planned.point();
      List<Object> folder = Arrays.asList(planned.arm(), new LogFiles(point.log()).folderName());
      byFolder.merge(folder, CostModel.stockBytes(point, limits), Math::max);
    }
    return byFolder.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /**
   * Estimates the time and bytes that an observation takes in addition to what it measures. The
   * time is too high for observations that reach their size limit first. The bytes are those at
   * which the {@link LogFiles#deviceFactor} ends an observation, so a slow device writes fewer.
   * Immutable.
   *
   * @param jvmStartNs time from starting a JVM to its first record
   * @param settleNs time for syncing the files and waiting until the device is idle
   * @param fillBytesPerSecond rate at which segments, stores and logs are filled before measuring
   * @param probeNs time of one probe; there is one before the first block and after each
   * @param probeBytes bytes that one probe writes
   */
  record CostModel(
      long jvmStartNs, long settleNs, long fillBytesPerSecond, long probeNs, long probeBytes) {

    /** Measured on a small virtual machine with a network disk. */
    static final CostModel TYPICAL =
        new CostModel(1_200_000_000L, 300_000_000L, 200L << 20, 3_000_000_000L, 64L << 20);

    /** The segment in use, the prepared one, and one that is being recycled. */
    private static final int SEGMENTS_FILLED = 3;

    /** A stock has this many segments more than its log can fill, at most. */
    private static final int SPARE_SEGMENTS = 5;

    /** The short probes around an observation, and what its log writes until it is stopped. */
    private static final long BESIDE_BYTES = 16L << 20;

    /** A third-party log may prepare this multiple of its records, for headers and padding. */
    private static final double FOREIGN_OVERHEAD = 1.25;

    /** A third-party log is assumed to allocate segments of this size when it is opened. */
    private static final long FOREIGN_SEGMENT_BYTES = 64L << 20;

    /** Large writes, and few logs prepare all that they may. */
    private static final double PREPARED_BYTES_PER_NS = 1;

    /** Opening and closing a log in a JVM that runs already. */
    private static final long REOPEN_NS = 800_000_000L;

    /** What the first round of a rehearsal takes longer than the later ones. */
    private static final long COLD_JVM_NS = 12_000_000_000L;

    private static final double NS_PER_SECOND = 1e9;

    CostModel withProbe(long ns, long bytes) {
      return new CostModel(jvmStartNs, settleNs, fillBytesPerSecond, ns, bytes);
    }

    /** Returns the time of an observation without its warm-up. */
    double timeNs(Point point, Limits limits, boolean freshJvm) {
      double fillNs = filledBytes(point) / fillBytesPerSecond * NS_PER_SECOND;
      double prepareNs = preparedBytes(point, limits) / PREPARED_BYTES_PER_NS;
      return (freshJvm ? jvmStartNs + fillNs : REOPEN_NS)
          + prepareNs
          + point.scenario().windowNs(limits.timeNs())
          + settleNs;
    }

    double maxBytes(Point point, Limits limits, boolean freshJvm) {
      double seconds =
          (limits.warmUpOf(point).expectedNs(point.log(), true) + limits.timeNs()) / NS_PER_SECOND;
      double fresh = point.log().recycles() ? 0 : segmentBytes(point);
      double ofEach =
          fresh
              + preparedBytes(point, limits)
              + storedBytes(point)
              + deviceBytes(point, limits, freshJvm);
      return (point.log().hasFiles() ? point.log().replicas() * ofEach + BESIDE_BYTES : 0)
          + point.value(Parameter.BACKGROUND_WRITER) * seconds
          + point.scenario().backgroundBytes(limits.timeNs())
          + point.scenario().running().map(BackgroundIo::bytes).orElse(0L); // its first file
    }

    /**
     * Returns the bytes that a log may write before it is measured, into files that it will need.
     */
    private static double preparedBytes(Point point, Limits limits) {
      double logged = limits.bytes() + limits.warmUpBytes();
      if (point.log().provider().isPresent()) {
        return logged * FOREIGN_OVERHEAD;
      }
      if (point.log().fileMethod().isEmpty()) {
        return 0;
      }
      WalOptions options = point.log().options().orElseThrow();
      long spares = Math.max(options.spareSegments(), SPARE_SEGMENTS);
      boolean prepared = options.preallocation() == Preallocation.PREPARED;
      return prepared
          ? logged
              + storedBytes(point)
              + (double) spares * point.log().shards() * options.segmentBytes()
          : 0;
    }

    private static double filledBytes(Point point) {
      return point.log().hasFiles()
          ? point.log().replicas() * (segmentBytes(point) + storedBytes(point))
          : 0;
    }

    private static double segmentBytes(Point point) {
      if (point.log().options().isEmpty()) { // an engine allocates segments while it writes
        return point.log().provider().isPresent() ? SEGMENTS_FILLED * FOREIGN_SEGMENT_BYTES : 0;
      }
      WalOptions options = point.log().options().get();
      return switch (options.preallocation()) {
        case APPEND, SPARSE -> 0;
        case ZERO_FILLED, RECYCLED, PREPARED ->
            (double) SEGMENTS_FILLED * point.log().shards() * options.segmentBytes();
      };
    }

    private static double storedBytes(Point point) {
      double store = (double) point.value(Parameter.KEYS) * point.recordBytes();
      return switch (point.benchmark()) {
        case COMMIT, APPEND -> 0;
        case STORE_PUT, STORE_GET, STORE_SCAN, STORE_MIX -> store;
        case STORE_REOPEN -> 3 * store + LogSpace.overwrittenPageBytes(point);
        case RECOVERY -> point.value(Parameter.LOG_BYTES);
        case SNAPSHOT -> 2 * store;
      };
    }

    private static double deviceBytes(Point point, Limits limits, boolean freshJvm) {
      LogFiles files = new LogFiles(point.log());
      return point.benchmark().writesLog()
          ? files.deviceFactor() * limits.bytes()
              + files.warmUpDeviceBytes(
                  new LogSpace(point, limits).warmUpBytes(freshJvm),
                  limits.bytes(),
                  point.recordBytes(),
                  point.writers())
          : 0;
    }

    private static double stockBytes(Point point, Limits limits) {
      if (!point.log().recycles()) {
        return 0;
      }
      long stored = new LogSpace(point, limits).maxBytes();
      double spare =
          (double) SPARE_SEGMENTS
              * point.log().shards()
              * point.log().options().orElseThrow().segmentBytes();
      return point.log().replicas() * (stored + spare);
    }
  }
}
