package org.ackmark.results.judge.machines;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Target;
import org.ackmark.results.store.FoundRun;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/**
 * The sync latency and commit throughput of one disk, from one benchmark run. Immutable.
 *
 * @param host the user's name for the machine, else its host name, else the name of the run's
 *     directory
 * @param fingerprint hash of the machine's stable facts
 * @param target the directory that was measured; null if the run names none
 * @param fdatasync the latency of a 4 KiB write plus fdatasync, with no log involved. Each
 *     percentile is the median over the run's disk probes, and the maximum is the highest of any
 *     probe. There is no p99.9
 * @param deviceFlushesPerSync device flushes per such sync; null if not counted
 * @param oneWriter the fastest durable log with 1 writer; null if none was measured
 * @param manyWriters the fastest durable log with the writers of its method; null if none was
 *     measured
 * @param replicated the same for a log that waits for several replicas
 * @param losesData whether a log lost acknowledged data that it guaranteed to keep
 * @param syncs what the doctor found out about syncs
 * @param remarks caveats about the results, one clause each
 */
@RecordBuilder
public record MeasuredDisk(
    String host,
    Run run,
    Method method,
    String fingerprint,
    Target target,
    Latency fdatasync,
    Double deviceFlushesPerSync,
    DurableLog oneWriter,
    DurableLog manyWriters,
    DurableLog replicated,
    boolean losesData,
    SyncDoubts syncs,
    List<String> remarks)
    implements MeasuredDiskBuilder.With {
  /** Disks are ranked with so many writers, unless their runs have other numbers only. */
  public static final int MANY = 64;

  private static final String SYNC = "fdatasync";
  private static final int SYNC_BYTES = 4096;

  /** The doctor's threshold: below it, syncs return before the device has flushed its cache. */
  private static final double MIN_FLUSHES_PER_SYNC = 0.9;

  public MeasuredDisk {
    remarks = List.copyOf(remarks);
  }

  /**
   * Reads the files of a run.
   *
   * @param label the user's name for the machine; null if there is none
   * @param fallback the name to use if neither the user nor the run gives one
   * @throws org.ackmark.results.model.ResultsException if a file is damaged, or has no costs
   */
  static MeasuredDisk read(FoundRun found, String label, String fallback) {
    RunDirectory files = RunDirectory.open(found.folder());
    StoredRun stored = StoredRun.read(found.folder());
    List<ProbePoint> syncs = files.exists(RunDirectory.PROBE) ? syncs(files.probe()) : List.of();
    LossEvidence losses =
        new LossEvidence(new Losses(CrashResult.read(files)), ReplicaLosses.read(files), List.of());
    Run run = stored.run();
    List<Tradeoffs> tables =
        Tradeoffs.ofRates(ofBase(run, stored.observations()), losses, found.folder());
    Optional<Tradeoffs> main =
        Tradeoffs.mainAlone(tables)
            .or(() -> Tradeoffs.main(tables))
            .filter(_ -> run.claimsFigures());
    List<Tradeoff> rows = main.map(it -> it.rowsOfWork(tables)).orElse(List.of());
    // Without unreplicated logs, the smallest quorum counts.
    Parameters params = main.map(it -> it.load().params()).orElse(null);
    List<Tradeoff> logs = rows.stream().filter(it -> it.point().params().equals(params)).toList();
    int writers =
        main.map(it -> it.load().writers())
            .filter(it -> it > 1 && logs.stream().noneMatch(row -> row.point().writers() == MANY))
            .orElse(MANY);
    DurableLog one = fastest(logs, 1, losses);
    DurableLog many = fastest(logs, writers, losses);
    // Each disk has the number of shards that suits it.
    Work work =
        main.map(it ->
                new Work(it.work().benchmark(), it.work().recordBytes(), params)
                    .without(Point.SHARDS))
            .orElse(null);
    Environment environment = stored.environment();
    return new MeasuredDisk(
        label != null ? label : named(environment.hostName()) ? environment.hostName() : fallback,
        run,
        Method.of(run, work, writers),
        environment.fingerprint(),
        environment.targets().isEmpty() ? null : environment.targets().getFirst(),
        latency(syncs.stream().map(ProbePoint::latency).toList()),
        middle(syncs, ProbePoint::deviceFlushesPerSync),
        one,
        many,
        fastest(rows.stream().filter(MeasuredDisk::waitsForReplicas).toList(), writers, losses),
        logs.stream().anyMatch(log -> broken(log, losses)),
        SyncDoubts.of(files),
        remarks(run, logs, losses, one, many));
  }

  /** Returns the log by which this disk is ranked; null if none was measured. */
  public DurableLog log() {
    return manyWriters == null ? oneWriter : manyWriters;
  }

  /** Returns the lowest device of the stack, which stores the data; null if it is unknown. */
  public Device device() {
    return target == null || target.devices().isEmpty() ? null : target.devices().getLast();
  }

  /** Returns whether this is a newer run of the other's disk. */
  boolean supersedes(MeasuredDisk other) {
    return isSameDisk(other) && run.startedAt().isAfter(other.run.startedAt());
  }

  private boolean isSameDisk(MeasuredDisk other) {
    return host.equals(other.host)
        && method.equals(other.method)
        && fingerprint.equals(other.fingerprint)
        && deviceNames().equals(other.deviceNames());
  }

  private List<String> deviceNames() {
    return target == null ? List.of() : target.devices().stream().map(Device::name).toList();
  }

  /** Returns whether syncs return before the device has flushed its volatile cache. */
  public boolean ignoresFlushes() {
    return syncs.dropped().isPresent() || flushesTooSeldom();
  }

  private boolean flushesTooSeldom() {
    return deviceFlushesPerSync != null
        && deviceFlushesPerSync < MIN_FLUSHES_PER_SYNC
        && device() != null
        && "write back".equals(device().writeCache());
  }

  private enum Needed implements Evidence {
    DURABLE_SYNCS,
    CRASH_TEST
  }

  /** Returns whether a crash test tells what the ranked log loses on this disk. */
  public Verdict lossKnown() {
    if (ignoresFlushes()) {
      return new Verdict.Failed("syncs reach no durable device");
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case DURABLE_SYNCS -> syncs.unproven();
              case CRASH_TEST ->
                  Gap.unless(
                      log() != null
                          && (log().storeKeptAll()
                              || (log().loss() != null && log().loss().judged().passed())),
                      "the run has no conclusive crash results",
                      "run ackmark crash");
            },
        "the log was crash-tested");
  }

  public String version() {
    return run.git() == null
        ? run.toolVersion()
        : run.toolVersion() + " (" + run.git().commit().replaceFirst("(?<=^.{12}).*", "") + ")";
  }

  /** Returns whether a host name is present and not redacted. */
  private static boolean named(String hostName) {
    return hostName != null && !hostName.isBlank() && !hostName.startsWith("<");
  }

  private static List<ProbePoint> syncs(List<ProbePoint> probes) {
    return probes.stream()
        .filter(probe -> probe.method().equals(SYNC) && probe.sizeBytes() == SYNC_BYTES)
        .filter(probe -> probe.queueDepth() == 1 && probe.skipped() == null)
        .toList();
  }

  private static Latency latency(List<Latency> probes) {
    return probes.isEmpty()
        ? Latency.none()
        : new Latency(
            middle(probes, Latency::p50Ns),
            middle(probes, Latency::p99Ns),
            null,
            Latency.longestNs(probes.stream()),
            "each probe is too short for p99.9");
  }

  /**
   * Returns the median. A probe without the value ranks highest, since it lacks the value because
   * its syncs were slow. Returns null if such a probe is the median.
   */
  private static <T, V extends Comparable<V>> V middle(List<T> probes, Function<T, V> field) {
    List<V> present = probes.stream().map(field).filter(Objects::nonNull).sorted().toList();
    int middle = probes.size() / 2;
    return middle < present.size() ? present.get(middle) : null;
  }

  private static boolean waitsForReplicas(Tradeoff row) {
    return row.hasReliableRate()
        && Replication.of(row.point()).filter(on -> on.writeQuorum() > 1).isPresent();
  }

  /** Drops all arms but the base, which alone shows what the disk can do. */
  private static List<Observation> ofBase(Run run, List<Observation> observations) {
    List<String> base = run.arms(Arm.Role.BASE).stream().map(Arm::name).toList();
    return observations.stream()
        .filter(observation -> observation.arm() == null || base.contains(observation.arm()))
        .map(observation -> observation.withArm(null))
        .toList();
  }

  private static boolean broken(Tradeoff log, LossEvidence losses) {
    return losses.alone().broken(log.point().variant()).isPresent() || log.loses().broken();
  }

  /** Returns the fastest durable log, preferring valid results to disturbed ones. */
  private static DurableLog fastest(List<Tradeoff> logs, int writers, LossEvidence losses) {
    return logs.stream()
        .filter(log -> log.point().guarantee() == Guarantee.POWER_LOSS)
        .filter(log -> log.point().writers() == writers)
        .filter(log -> log.perSecond() != null && !broken(log, losses))
        .max(
            Comparator.comparing((Tradeoff log) -> log.hasReliableRate() && !log.unchecked())
                .thenComparingDouble(Tradeoff::perSecond))
        .map(log -> withLoss(log, losses))
        .orElse(null);
  }

  private static DurableLog withLoss(Tradeoff log, LossEvidence losses) {
    Losses asMeasured = losses.alone().under(MeasuredLoad.of(log.observations().getFirst()));
    boolean storeKeptAll =
        !losses.replicated().storesOf(log.point()).isEmpty()
            && log.loses().powerLoss().check() == RowLoss.Check.CONFIRMED;
    return new DurableLog(log, asMeasured.of(log.point().variant()).orElse(null), storeKeptAll);
  }

  private static List<String> remarks(
      Run run, List<Tradeoff> logs, LossEvidence losses, DurableLog one, DurableLog many) {
    List<String> remarks = new ArrayList<>();
    if (!run.claimsFigures()) {
      remarks.add("profile " + run.profileName() + " is too short to measure commit performance");
    }
    if (run.claimsFigures() && logs.isEmpty()) {
      remarks.add("the run has no commit results");
    }
    if (run.status() == RunStatus.INTERRUPTED) {
      remarks.add("the run did not finish");
    }
    for (Arm base : run.arms(Arm.Role.BASE)) {
      remarks.add("the run compares builds; this row shows " + base.name() + slowed(base));
    }
    logs.stream()
        .filter(log -> broken(log, losses))
        .map(log -> log.point().variant())
        .distinct()
        .forEach(variant -> remarks.add(variant + " lost acknowledged data and is left out"));
    Stream.of(one, many).filter(Objects::nonNull).forEach(it -> addDoubt(remarks, it.row()));
    return remarks;
  }

  private static String slowed(Arm arm) {
    return arm.handicap() == null ? "" : ", slowed on purpose by " + arm.handicap();
  }

  private static void addDoubt(List<String> remarks, Tradeoff row) {
    String name =
        row.point().variant() + " with " + Quantities.count(row.point().writers(), "writer");
    if (!row.hasReliableRate()) {
      remarks.add(
          "at least one measurement of %s has the status '%s'"
              .formatted(name, row.summary().worst().label()));
    } else if (row.unchecked()) {
      remarks.add("the rate of " + name + " may not last");
    } else if (row.fall() != null) {
      remarks.add(name + " dropped " + row.fall().words() + "; the lower rate counts");
    }
  }
}
