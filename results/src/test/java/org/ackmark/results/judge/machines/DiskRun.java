package org.ackmark.results.judge.machines;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the run of one disk; each test sets only the values that it needs. */
public final class DiskRun {
  private final RunDirectory directory;
  private final List<Observation> observations = new ArrayList<>();
  private final List<ProbePoint> probe = new ArrayList<>();
  private Finding syncs = Samples.durableSyncs();
  private String version = "0.1.0";
  private long observationMs = 1_000;
  private Instant startedAt = Samples.START;

  private DiskRun(Path folder) {
    directory = RunDirectory.createAt(folder, Redactor.standard());
  }

  public static DiskRun at(Path folder) {
    return new DiskRun(folder);
  }

  /** A disk that does so many durable commits a second with 64 writers. */
  public static Path fast(Path folder, double perSecond) {
    return at(folder)
        .commits("sync", 1, perSecond / 50)
        .commits("group", 64, perSecond)
        .probed(300_000L, 900_000L, 1)
        .written();
  }

  public DiskRun commits(String variant, int writers, double... perSecond) {
    Guarantee guarantee = variant.equals("async") ? Guarantee.PROCESS_CRASH : Guarantee.POWER_LOSS;
    for (int block = 0; block < perSecond.length; block++) {
      long commits = Math.round(2 * perSecond[block]);
      observations.add(
          Samples.observation(Samples.point(variant, guarantee, writers), block)
              .cost(
                  new Cost(
                      commits, perSecond[block], 1.0, 1.0, 288.0, null, null, null, null, null))
              .ok());
    }
    return this;
  }

  /** One more probe; a percentile is null where it had too few syncs. */
  DiskRun probed(Long p50Ns, Long p99Ns, double flushesPerSync) {
    Latency latency = new Latency(p50Ns, p99Ns, null, 9_000_000L, "too few");
    probe.add(ProbePoint.measured("fdatasync", 4096, 1, 3_000, latency, flushesPerSync));
    return this;
  }

  DiskRun disturbed() {
    observations.replaceAll(it -> it.disturbed("busy"));
    return this;
  }

  DiskRun droppingSyncs() {
    syncs = new Finding("D14", Finding.Severity.WARNING, "syncs end early", "volatile", "remount");
    return this;
  }

  DiskRun by(String version) {
    this.version = version;
    return this;
  }

  DiskRun later(int days) {
    this.startedAt = Samples.START.plus(Duration.ofDays(days));
    return this;
  }

  DiskRun observing(long ms) {
    this.observationMs = ms;
    return this;
  }

  DiskRun crashed(CrashRow... rows) {
    CrashResult.write(directory, List.of(CrashSamples.result(rows)));
    return this;
  }

  public Path written() {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    profile.putObject("observation").put("timeNs", observationMs * 1_000_000);
    directory.write(
        Run.started(
                directory.id(), 2, version, "quick", profile, 1, List.of("run"), null, startedAt)
            .ended(RunStatus.COMPLETE, null, startedAt.plusSeconds(60)));
    directory.write(Samples.environment());
    directory.writeProbe(probe);
    directory.writeFindings(List.of(syncs));
    try (ObservationLog log = directory.observationLog()) {
      observations.forEach(log::append);
    }
    return directory.path();
  }

  /** Gives all measurements so far this limit. */
  DiskRun limitedBy(Limit.Cause cause) {
    observations.replaceAll(it ->
        it.withLimit(new Limit(cause, "Evidence.", null))
            .withMetrics(new TreeMap<>(Map.of(Metric.CORES.label(), 2.0))));
    return this;
  }
}
