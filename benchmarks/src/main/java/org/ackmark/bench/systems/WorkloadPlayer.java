package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.CpuLoad;
import org.ackmark.bench.machine.probe.MixedProbe;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.systems.WorkloadCheck.Measured;
import org.ackmark.bench.systems.WorkloadResult.Grouped;
import org.ackmark.results.model.Slo;

/**
 * Writes a workload to a disk for {@link WorkloadCheck}: at its own pace, at full speed, and beside
 * background I/O. Blocks while it writes. Immutable.
 *
 * @param imitations one for each entry of the workload, like {@code streams}
 */
record WorkloadPlayer(
    WatchedWorkload workload,
    Optional<Slo> slo,
    List<Imitation> imitations,
    List<WriteStream> streams) {
  private static final int ROUNDS = 6;
  private static final long ROUND_BYTES = 256L << 20;
  private static final long LONG_ROUND_NS = 2_000_000_000L;
  private static final long MAX_WARM_UP_NS = 500_000_000L;
  private static final long MAX_PACED_NS = 120_000_000_000L;
  private static final long MAX_EXTENDED_NS = 60_000_000_000L;
  private static final long MAX_GROUP_BYTES = 1 << 20;
  private static final double NS_PER_SECOND = 1e9;

  /**
   * A short check measures sync latency first, before heavy writing slows the disk. A long check
   * measures it last, to capture the effect of sustained load.
   */
  Measured measure(CheckedDisk disk) throws IOException, UnavailableException {
    MeasuredDirectory directory = disk.directory();
    boolean isShort = disk.totalNs() <= DiskCheck.MAX_SHORT_NS;
    long plannedNs = Math.min(disk.totalNs() / (isShort ? 2 : 4), MAX_PACED_NS);
    long roundNs = isShort ? plannedNs / ROUNDS : LONG_ROUND_NS;
    long pacedNs = pacedNs(plannedNs, disk.timeGiven());
    long totalNs = disk.totalNs() - plannedNs + pacedNs;
    List<Paced> paced = List.of();
    DoubleStream.Builder rounds = DoubleStream.builder();
    long unpacedNs = 0;
    int count = 0;
    int totalSeconds = seconds(totalNs);
    try (MixedProbe probe = MixedProbe.open(directory, streams, workload.oneSyncAtATime())) {
      disk.progress().passed(0, totalSeconds);
      probe.paced(Math.min(roundNs, MAX_WARM_UP_NS)); // compiles the code and wakes the device
      if (isShort) {
        paced = paced(probe, pacedNs, roundNs);
      }
      long startNs = System.nanoTime();
      for (; isShort ? count < ROUNDS : unpacedNs < totalNs - pacedNs; count++) {
        disk.progress().passed(seconds(unpacedNs + (isShort ? pacedNs : 0)), totalSeconds);
        rounds.add(probe.unpaced(roundNs, isShort ? ROUND_BYTES : Long.MAX_VALUE));
        unpacedNs = System.nanoTime() - startNs;
      }
      if (!isShort) {
        paced = paced(probe, pacedNs, roundNs);
      }
    }
    Headroom headroom = Headroom.of(rounds.build().toArray(), unpacedNs / count);
    Long p50Ns = paced.getFirst().commits().p50Ns();
    BackgroundCheck.Writes writes =
        new BackgroundCheck.Writes(
            workload.log().name(),
            streams,
            workload.oneSyncAtATime(),
            slo,
            workload.cpuBusyPercent());
    return new Measured(
        paced,
        pacedNs,
        headroom,
        headroom.median() < 1 ? grouped(directory, roundNs) : null,
        p50Ns != null && streams.getFirst().usualBytes() > 0 && directory.isImplausiblyFast(p50Ns),
        Likeness.isWatchedDisk(workload, directory),
        disk.beside(writes));
  }

  /** Returns a time of whole periods. A maximum can be compared only over the same time. */
  long pacedNs(long plannedNs, boolean given) {
    long wantedNs =
        Math.max(
            plannedNs,
            given ? 0 : Math.min(Math.max(workload.watchedNs(), periodNs()), MAX_EXTENDED_NS));
    if (periodNs() == 0 || periodNs() > wantedNs) {
      return wantedNs;
    }
    long maxPeriods = Math.max(wantedNs, MAX_EXTENDED_NS) / periodNs();
    return Math.min(Math.round((double) wantedNs / periodNs()), maxPeriods) * periodNs();
  }

  /** Returns the longest time after which bursts and rare syncs repeat; 0 if there are none. */
  long periodNs() {
    return streams.stream().mapToLong(WriteStream::periodNs).max().orElseThrow();
  }

  /** Rare syncs would not occur in the paced phase, so they are timed after it. */
  private List<Paced> paced(MixedProbe probe, long pacedNs, long roundNs)
      throws IOException, UnavailableException {
    List<Paced> all;
    try (CpuLoad _ = CpuLoad.start(workload.cpuBusyPercent()).orElse(null)) {
      all = new ArrayList<>(probe.paced(pacedNs));
    }
    for (int i = 0; i < all.size(); i++) {
      if (imitations.get(i).rarelySynced()) {
        Paced each = all.get(i);
        all.set(
            i,
            new Paced(
                each.stepsPerSecond(),
                each.syncs(),
                probe.loneCommits(i, roundNs),
                each.responses()));
      }
    }
    return all;
  }

  private static int seconds(long ns) {
    return (int) (ns / NS_PER_SECOND);
  }

  /** Returns null if the log has no commits that could share a sync. */
  private Grouped grouped(MeasuredDirectory directory, long roundNs)
      throws IOException, UnavailableException {
    WriteStream log = streams.getFirst();
    long meanBytes = Math.max(1, log.grouped(1).usualBytes());
    int factor = (int) Math.min(WritePattern.GROUP, MAX_GROUP_BYTES / meanBytes);
    if (factor < 2 || !log.synced() || !workload.log().syncsEachCommit()) {
      return null;
    }
    List<WriteStream> fewer = new ArrayList<>(streams);
    fewer.set(0, log.grouped(factor));
    try (MixedProbe probe = MixedProbe.open(directory, fewer, workload.oneSyncAtATime())) {
      double headroom = probe.unpaced(roundNs, ROUND_BYTES);
      return new Grouped(factor, fewer.getFirst().usualBytes(), headroom, probe.firstCommits());
    }
  }
}
