package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.BusyCpus;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.systems.WorkloadResult.Entry;
import org.ackmark.bench.systems.WorkloadResult.Grouped;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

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

  private static final double NS_PER_SECOND = 1e9;

  private final WatchedWorkload workload;
  private final Optional<Slo> slo;
  private final List<Imitation> imitations;
  private final List<WriteStream> streams;
  final WorkloadPlayer player;

  private enum Needed implements Evidence {
    DURABLE_SYNCS,
    PLAUSIBLE_TIMES,
    HEADROOM,
    LATENCY,
    PACE,
    ROOM_FOR_THE_REST,
    WHOLE_TRACE,
    A_SYNCED_FILE,
    RARE_SYNCS,
    LIKENESS,
    BACKGROUND
  }

  /** What the probe measured. Immutable. */
  record Measured(
      List<Paced> paced,
      long pacedNs,
      Headroom headroom,
      Grouped grouped,
      boolean tooFast,
      boolean onWatchedDisk,
      Optional<BackgroundCheck.Result> background) {}

  /** Throws a {@link UsageException} if there are bounds, but no syncs that they could bound. */
  WorkloadCheck(WatchedWorkload workload, Optional<Slo> slo) {
    this.workload = workload;
    this.slo = slo;
    this.imitations =
        IntStream.range(0, workload.files().size())
            .mapToObj(i -> new Imitation(workload.files().get(i), i == 0))
            .toList();
    this.streams = imitations.stream().map(Imitation::stream).toList();
    this.player = new WorkloadPlayer(workload, slo, imitations, streams);
    if (slo.isPresent() && !imitations.getFirst().synced()) {
      throw new UsageException(
          "--slo can't be checked: it limits the sync latency of the workload's first entry, '%s', which is synced too rarely or never"
              .formatted(workload.log().name()));
    }
  }

  /** Throws a {@link UsageException} if there are no syncs that background I/O could slow. */
  void requireTimedLog() {
    if (!imitations.getFirst().synced()) {
      throw new UsageException(
          "--background can't be checked: the workload's first entry, '%s', is synced too rarely or never"
              .formatted(workload.log().name()));
    }
  }

  long occupiedBytes() {
    return streams.stream().mapToLong(WriteStream::occupiedBytes).sum();
  }

  /**
   * Writes to the disk and evaluates the result. Blocks meanwhile.
   *
   * @throws IOException if a write or a sync failed, so the device can't be trusted
   */
  WorkloadResult run(CheckedDisk disk) throws IOException {
    String directory = disk.directory().describe();
    try {
      return judged(player.measure(disk), directory, disk.syncs());
    } catch (UnavailableException e) {
      Verdict unsupported = new Verdict.NotJudged(CheckAnswer.unsupported(e.getMessage()));
      return result(unsupported, directory, disk.syncs()).files(List.of()).build();
    }
  }

  WorkloadResult judged(Measured measured, String directory, List<Finding> syncs) {
    return result(verdict(measured, syncs), directory, syncs)
        .headroom(measured.headroom())
        .files(
            IntStream.range(0, streams.size())
                .mapToObj(i -> entry(imitations.get(i), measured.paced().get(i)))
                .toList())
        .grouped(measured.grouped())
        .imitation(imitation(measured))
        .background(measured.background().map(BackgroundCheck.Result::comparison).orElse(null))
        .build();
  }

  /** Returns the part of a result that needs no measurement. Dropped syncs overrule the speed. */
  private WorkloadResultBuilder result(Verdict bySpeed, String directory, List<Finding> syncs) {
    Verdict verdict = CheckAnswer.dropped(syncs).orElse(bySpeed);
    return WorkloadResultBuilder.builder()
        .program(workload.program())
        .directory(directory)
        .outcome(CheckAnswer.outcome(verdict))
        .reason(
            verdict.passed() || verdict.equals(CheckAnswer.TOO_SLOW) ? null : verdict.sentence())
        .tried(verdict.passed() ? verdict.sentence() : null)
        .bounds(slo.map(Slo::toString).orElse(null))
        .leftOut(workload.leftOut())
        .leftOutPercent(workload.leftOutPercent())
        .unseen(workload.unseen())
        .syncs(syncs);
  }

  private String imitation(Measured measured) {
    String words =
        Phrases.joined(
            " ",
            player.periodNs() <= measured.pacedNs()
                ? null
                : "Bursts and rare syncs came every %s, not every %s."
                    .formatted(
                        Quantities.time(measured.pacedNs()), Quantities.time(player.periodNs())),
            cpus(),
            notCompared(measured));
    return words.isEmpty() ? null : words;
  }

  private String notCompared(Measured measured) {
    if (workload.watchedDisk() == null) {
      return null;
    }
    if (!imitations.getFirst().synced() || workload.log().watchedP50Ns() == null) {
      return "The watch has too few syncs to show how close the imitation comes.";
    }
    return measured.onWatchedDisk()
        ? null
        : "Only a check on the watched disk shows how close the imitation comes.";
  }

  private String cpus() {
    if (workload.cpuBusyPercent() == 0) {
      return null;
    }
    return BusyCpus.fromNow().isPresent()
        ? "While syncs were timed, the CPUs were kept " + workload.cpuBusyPercent() + " % busy."
        : "The CPU load was not imitated, because Ackmark may use only a part of the CPUs.";
  }

  private Optional<Gap> unlike(Measured measured) {
    return measured.onWatchedDisk() && imitations.getFirst().synced()
        ? Likeness.gap(workload, measured.paced().getFirst().syncs(), measured.pacedNs())
        : Optional.empty();
  }

  private Verdict verdict(Measured measured, List<Finding> syncs) {
    Headroom headroom = measured.headroom();
    Latency commits = measured.paced().getFirst().responses();
    // A file without watched times states a requirement, which is exact.
    Outcome often = headroom.outcome(workload.log().watchedP50Ns() == null ? 0 : TOLERANCE);
    Outcome soon =
        MeasuredWrites.inAllRounds(
            headroom.driftPercent(),
            slower -> slo.map(each -> each.outcome(commits.times(slower))).orElse(Outcome.MET));
    if (often == Outcome.NOT_MET) {
      return CheckAnswer.TOO_SLOW;
    }
    if (soon == Outcome.NOT_MET) {
      return unlike(measured)
          .<Verdict>map(Verdict.NotJudged::new)
          .orElseGet(
              () -> new Verdict.Failed("write+sync latency does not meet " + slo.orElseThrow()));
    }
    Optional<Verdict> beside =
        measured.background().flatMap(it -> it.failure(slo, Paced::responses));
    if (beside.isPresent() && unlike(measured).isEmpty()) {
      return beside.get();
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case DURABLE_SYNCS -> DurableSyncs.gap(syncs);
              case PLAUSIBLE_TIMES -> CheckAnswer.implausible(measured.tooFast());
              case HEADROOM ->
                  Gap.unless(often == Outcome.MET, tight(headroom), CheckAnswer.MEASURE_AGAIN);
              case LATENCY -> soon == Outcome.MET ? Optional.empty() : undecided(headroom, commits);
              case PACE -> lag(measured).map(why -> new Gap(why, CheckAnswer.MEASURE_AGAIN));
              case ROOM_FOR_THE_REST ->
                  Gap.unless(
                      headroom.slowest() * (100 - workload.leftOutPercent()) >= 100,
                      "the disk may lack headroom for the I/O that the workload file omits",
                      "add that I/O to the file");
              case WHOLE_TRACE ->
                  Gap.unless(
                      workload.unseen().isEmpty(),
                      "the trace missed some of the program's I/O",
                      "to check the rest, delete 'unseen' in the workload file");
              case A_SYNCED_FILE ->
                  Gap.unless(
                      workload.files().stream().anyMatch(files -> files.syncsPerSecond() > 0),
                      "the workload syncs no file, so no durable write was timed",
                      "watch the program while it commits, or set 'sync' in the workload file");
              case RARE_SYNCS ->
                  Gap.unless(
                      IntStream.range(0, streams.size())
                          .allMatch(i ->
                              hasTimeForRareSyncs(
                                  imitations.get(i), measured.paced().get(i).commits())),
                      "the workload's rare syncs may take longer than the time between them",
                      CheckAnswer.MEASURE_AGAIN);
              case LIKENESS -> unlike(measured);
              case BACKGROUND ->
                  measured.background().flatMap(it -> it.missing(slo, Paced::responses));
            },
        CheckAnswer.tried(workload.program(), syncs));
  }

  private static boolean hasTimeForRareSyncs(Imitation imitation, Latency commits) {
    long slowestNs = Objects.requireNonNullElse(commits.maxNs(), Long.MAX_VALUE);
    return !imitation.rarelySynced()
        || slowestNs * imitation.files().syncsPerSecond() < NS_PER_SECOND;
  }

  /** Returns which entry fell behind its rate, if any did. */
  private Optional<String> lag(Measured measured) {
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
    return Optional.empty();
  }

  private static String tight(Headroom headroom) {
    return headroom.fastest() < 1 || headroom.median() < 1 + TOLERANCE
        ? "the disk has almost no headroom, which is acceptable only if the program was traced at"
            + " full load"
        : "some measurement rounds were too slow";
  }

  private Optional<Gap> undecided(Headroom headroom, Latency commits) {
    String drift = Quantities.percent(headroom.driftPercent());
    return CheckAnswer.tooFew("syncs", slo, commits)
        .or(() -> CheckAnswer.tooClose(drift, slo.orElseThrow().toString()));
  }

  private static Entry entry(Imitation imitation, Paced paced) {
    WatchedFiles files = imitation.files();
    Double peak = files.peakSyncsPerSecond() == 0 ? null : files.peakSyncsPerSecond();
    if (!imitation.synced()) {
      Latency lone = imitation.rarelySynced() ? paced.commits() : null;
      return new Entry(
          files.name(), imitation.words(), null, peak, null, null, null, null, lone, null, null);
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
        paced.commits(),
        files.shape().watchedMaxNs(),
        paced.responses());
  }
}
