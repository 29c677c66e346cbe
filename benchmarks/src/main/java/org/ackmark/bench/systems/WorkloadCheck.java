package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.probe.MixedProbe;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.objective.Slo;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.systems.WorkloadResult.Entry;
import org.ackmark.bench.systems.WorkloadResult.Grouped;
import org.ackmark.results.Finding;
import org.ackmark.results.Latency;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.Quantities;

/**
 * Checks whether a disk can sustain a workload recorded by {@code ackmark watch}. Writes at the
 * recorded rates to measure sync latency, and at full speed to measure headroom. Immutable.
 */
final class WorkloadCheck {
  /**
   * A program that ran at full speed has no headroom on its own disk, and an imitation is not
   * exact.
   */
  private static final double TOLERANCE = 0.3;

  /** The share of its steps that a paced entry may miss, as after a stall near the end. */
  private static final double MAX_LAG = 0.1;

  private static final int ROUNDS = 6;
  private static final long ROUND_BYTES = 256L << 20;
  private static final long LONG_ROUND_NS = 2_000_000_000L;
  private static final long MAX_WARM_UP_NS = 500_000_000L;
  private static final long MAX_PACED_NS = 120_000_000_000L;
  private static final long MAX_GROUP_BYTES = 1 << 20;
  private static final double NS_PER_SECOND = 1e9;

  private final WatchedWorkload workload;
  private final Optional<Slo> slo;
  private final List<Imitation> imitations;
  private final List<WriteStream> streams;

  interface Progress {
    void passed(int seconds, int totalSeconds);
  }

  /** What the probe measured. Immutable. */
  record Measured(
      List<Paced> paced, long pacedNs, Headroom headroom, Grouped grouped, boolean tooFast) {}

  /** Throws a {@link UsageException} if there are bounds, but no syncs that they could bound. */
  WorkloadCheck(WatchedWorkload workload, Optional<Slo> slo) {
    this.workload = workload;
    this.slo = slo;
    this.imitations = workload.files().stream().map(Imitation::new).toList();
    this.streams = imitations.stream().map(Imitation::stream).toList();
    if (slo.isPresent() && !imitations.getFirst().synced()) {
      throw new UsageException(
          "--slo can't be checked: it limits the sync latency of the workload's first entry, '%s', which is synced too rarely or never"
              .formatted(workload.log().name()));
    }
  }

  long occupiedBytes() {
    return streams.stream().mapToLong(WriteStream::occupiedBytes).sum();
  }

  /**
   * Writes to the disk and evaluates the result. Blocks for {@code totalNs} and a few seconds more;
   * a short check of a fast disk ends earlier.
   *
   * @param diagnosis diagnosis of the same directory
   * @throws IOException if a write or a sync failed, so the device can't be trusted
   */
  WorkloadResult run(Path folder, long totalNs, Diagnosis diagnosis, Progress progress)
      throws IOException {
    MeasuredDirectory directory = MeasuredDirectory.of(folder);
    List<Finding> syncs = DiskCheck.aboutSyncs(diagnosis.findings());
    try {
      return judged(measure(directory, totalNs, progress), directory.describe(), syncs);
    } catch (UnavailableException e) {
      return new WorkloadResult(
          workload.program(),
          directory.describe(),
          Outcome.INCONCLUSIVE,
          "this write method is not supported here: " + e.getMessage(),
          null,
          slo.map(Slo::toString).orElse(null),
          List.of(),
          null,
          workload.leftOut(),
          workload.leftOutPercent(),
          workload.unseen(),
          syncs);
    }
  }

  /**
   * A short check measures sync latency first, before heavy writing slows the disk. A long check
   * measures it last, to capture the effect of sustained load.
   */
  private Measured measure(MeasuredDirectory directory, long totalNs, Progress progress)
      throws IOException, UnavailableException {
    boolean isShort = totalNs <= DiskCheck.MAX_SHORT_NS;
    long pacedNs = Math.min(totalNs / (isShort ? 2 : 4), MAX_PACED_NS);
    long roundNs = isShort ? pacedNs / ROUNDS : LONG_ROUND_NS;
    List<Paced> paced = List.of();
    DoubleStream.Builder rounds = DoubleStream.builder();
    long unpacedNs = 0;
    int count = 0;
    int totalSeconds = seconds(totalNs);
    try (MixedProbe probe = MixedProbe.open(directory, streams, workload.oneSyncAtATime())) {
      progress.passed(0, totalSeconds);
      probe.paced(Math.min(roundNs, MAX_WARM_UP_NS)); // compiles the code and wakes the device
      if (isShort) {
        paced = probe.paced(pacedNs);
      }
      long startNs = System.nanoTime();
      for (; isShort ? count < ROUNDS : unpacedNs < totalNs - pacedNs; count++) {
        progress.passed(seconds(unpacedNs + (isShort ? pacedNs : 0)), totalSeconds);
        rounds.add(probe.unpaced(roundNs, isShort ? ROUND_BYTES : Long.MAX_VALUE));
        unpacedNs = System.nanoTime() - startNs;
      }
      if (!isShort) {
        paced = probe.paced(pacedNs);
      }
    }
    Headroom headroom = Headroom.of(rounds.build().toArray(), unpacedNs / count);
    Long p50Ns = paced.getFirst().commits().p50Ns();
    return new Measured(
        paced,
        pacedNs,
        headroom,
        headroom.median() < 1 ? grouped(directory, roundNs) : null,
        p50Ns != null && streams.getFirst().usualBytes() > 0 && directory.isImplausiblyFast(p50Ns));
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

  WorkloadResult judged(Measured measured, String directory, List<Finding> syncs) {
    Headroom headroom = measured.headroom();
    Latency commits = measured.paced().getFirst().commits();
    // A file without watched times states a requirement, which is exact.
    Outcome often = headroom.outcome(workload.log().watchedP50Ns() == null ? 0 : TOLERANCE);
    Outcome soon =
        MeasuredWrites.inAllRounds(
            headroom.driftPercent(),
            slower -> slo.map(each -> each.outcome(commits.times(slower))).orElse(Outcome.MET));
    Outcome speed = Outcome.ofAll(Stream.of(often, soon));
    Optional<String> doubt =
        DiskCheck.doubt(measured.tooFast(), syncs)
            .filter(_ -> speed != Outcome.NOT_MET)
            .map(why -> why + ", so the measured speed is not meaningful")
            .or(() -> speed == Outcome.MET ? againstYes(measured) : Optional.empty());
    return new WorkloadResult(
        workload.program(),
        directory,
        doubt.isPresent() ? Outcome.INCONCLUSIVE : speed,
        doubt.orElseGet(() -> reason(often, soon, headroom, commits)),
        headroom,
        slo.map(Slo::toString).orElse(null),
        IntStream.range(0, streams.size())
            .mapToObj(i -> entry(imitations.get(i), measured.paced().get(i)))
            .toList(),
        measured.grouped(),
        workload.leftOut(),
        workload.leftOutPercent(),
        workload.unseen(),
        syncs);
  }

  /** Returns why a disk that was fast enough flat out may still not carry the program. */
  private Optional<String> againstYes(Measured measured) {
    for (int i = 0; i < streams.size(); i++) {
      WriteStream stream = streams.get(i);
      double reached = measured.paced().get(i).stepsPerSecond() / stream.stepsPerSecond();
      double dueSteps = stream.stepsPerSecond() * measured.pacedNs() / NS_PER_SECOND;
      // The phase may end just before a step of each thread, which is much if steps are rare.
      if (reached < 1 - MAX_LAG - stream.threads() / dueSteps) {
        return Optional.of(
            "in the fixed-rate test, %s reached only %s of its target rate"
                .formatted(workload.files().get(i).name(), Quantities.percent(100 * reached)));
      }
    }
    if (measured.headroom().slowest() * (100 - workload.leftOutPercent()) < 100) {
      return Optional.of("the disk may lack headroom for the I/O that the workload file omits");
    }
    return workload.unseen().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the trace missed some of the program's I/O (to check the rest, delete 'unseen' in the"
                + " workload file)");
  }

  /** Returns null if the headroom says all. */
  private String reason(Outcome often, Outcome soon, Headroom headroom, Latency commits) {
    if (often == Outcome.NOT_MET || (often == Outcome.MET && soon == Outcome.MET)) {
      return null;
    }
    if (soon == Outcome.NOT_MET) {
      return "write+sync latency does not meet " + slo.orElseThrow();
    }
    if (often == Outcome.INCONCLUSIVE) {
      return headroom.fastest() < 1 || headroom.median() < 1 + TOLERANCE
          ? "the disk has almost no headroom, which is acceptable only if the program was traced at"
              + " full load"
          : "some measurement rounds were too slow";
    }
    return slo.orElseThrow().statistics().stream().anyMatch(each -> each.of(commits) == null)
        ? "too few syncs (%s); use a longer --time".formatted(commits.percentilesSkipped())
        : "measurement rounds differ by %s, and the result is too close to %s to decide"
            .formatted(Quantities.percent(headroom.driftPercent()), slo.orElseThrow());
  }

  private static Entry entry(Imitation imitation, Paced paced) {
    WatchedFiles files = imitation.files();
    Double peak = files.peakSyncsPerSecond() == 0 ? null : files.peakSyncsPerSecond();
    if (!imitation.synced()) {
      return new Entry(files.name(), imitation.words(), null, peak, null, null, null, null, null);
    }
    return new Entry(
        files.name(),
        imitation.words(),
        files.syncsPerSecond(),
        peak,
        files.watchedP50Ns(),
        files.watchedP99Ns(),
        paced.stepsPerSecond(),
        paced.syncs(),
        paced.commits());
  }
}
