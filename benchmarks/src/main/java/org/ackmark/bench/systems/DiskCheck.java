package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.MixedProbe;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.bench.machine.probe.Probe;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.ProbeSeries;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.measure.RateDrops;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;

/**
 * Imitates a storage system's write pattern on a disk, and checks whether the disk is fast enough.
 * Immutable.
 */
record DiskCheck(
    StorageSystem system,
    DurabilitySetting setting,
    DiskRequirement need,
    Optional<PacedCommits.Result> atRate,
    Optional<BackgroundCheck.Result> beside) {
  private enum Needed implements Evidence {
    WRITE_METHOD,
    DURABLE_SYNCS,
    PLAUSIBLE_TIMES,
    COMMIT_LATENCY,
    EVERY_ROUND,
    BACKGROUND
  }

  /** A longer check writes without a limit on bytes, and looks for a drop of the rate. */
  static final long MAX_SHORT_NS = 30_000_000_000L;

  /**
   * Without a required rate, syncs meet background I/O at this rate, or at a quarter of the disk's.
   */
  private static final double USUAL_SYNCS_PER_SECOND = 500;

  private static final double SPARE_VALUES = 1.15;

  DiskCheck(StorageSystem system, DurabilitySetting setting, DiskRequirement need) {
    this(system, setting, need, Optional.empty(), Optional.empty());
  }

  private WritePattern pattern() {
    return WritePattern.of(system.writes(), setting);
  }

  ProbePlan plan(long totalNs) {
    return totalNs > MAX_SHORT_NS
        ? pattern().repeatedPlan()
        : pattern().plan(totalNs - pacedNs(totalNs));
  }

  /** Returns the time of the test at the required rate; 0 if there is none. */
  private long pacedNs(long totalNs) {
    return setting.waits() && need.ratePerSecond().isPresent()
        ? Math.min(totalNs / 2, MAX_SHORT_NS)
        : 0;
  }

  /** Runs last, so that it meets a disk whose burst credits are spent. */
  private Optional<PacedCommits.Result> atRate(CheckedDisk disk)
      throws IOException, UnavailableException {
    long ns = pacedNs(disk.totalNs());
    if (ns == 0) {
      return Optional.empty();
    }
    double enough =
        Math.ceil(
            SPARE_VALUES
                * 1e9
                * need.slo().filter(_ -> need.published().isEmpty()).map(Slo::minCount).orElse(0L)
                / ns);
    double rate = Math.max((double) need.ratePerSecond().orElseThrow(), enough);
    return Optional.of(pattern().paced(rate, setting.syncs()).run(disk.directory(), ns));
  }

  /**
   * Writes to the disk and evaluates the result. Blocks for the given time and up to 3 s more, or
   * 40 s more if it is long and has a rate; a short check of a fast disk ends earlier.
   *
   * @throws IOException if a write or a sync failed, so the device can't be trusted
   */
  CheckResult run(CheckedDisk disk) throws IOException {
    MeasuredDirectory directory = disk.directory();
    long totalNs = disk.totalNs();
    Probe probe = new Probe(directory, plan(totalNs));
    Probe.Progress ofProbe = (_, done, total) -> disk.progress().passed(done, total);
    Function<DiskCheck, CheckResult> judge;
    if (totalNs > MAX_SHORT_NS) {
      ProbeSeries series = probe.sustain(totalNs, ofProbe);
      judge = check -> check.judged(series, directory, disk.syncs());
    } else {
      MeasuredWrites carried = MeasuredWrites.of(pattern(), probe.run(ofProbe), directory);
      judge = check -> check.judged(carried, directory, disk.syncs());
    }
    CheckResult result = judge.apply(this);
    Limit limit = new BottleneckTrial(directory).run(BottleneckTrial.plan(pattern(), totalNs));
    try {
      if (result.alone().skipped() == null) {
        Optional<PacedCommits.Result> paced = atRate(disk);
        BackgroundCheck.Writes writes =
            new BackgroundCheck.Writes(
                system.name(), List.of(paced(result.alone().opsPerSecond())), false, need.slo(), 0);
        result = judge.apply(new DiskCheck(system, setting, need, paced, disk.beside(writes)));
      }
    } catch (UnavailableException e) {
      throw new IOException("a write method that has worked failed later: " + e.getMessage(), e);
    }
    // The bottleneck of a disk that is alone does not explain a verdict beside background I/O.
    return result.background() == null ? result.withLimit(limit) : result;
  }

  /**
   * Returns writes at the required rate, in groups that leave half of the disk's time if they may.
   */
  private WriteStream paced(double maxSyncsPerSecond) {
    if (need.ratePerSecond().isEmpty()) {
      return pattern().stream(
          Math.max(
              need.syncsPerSecond().orElse(0),
              Math.rint(Math.clamp(maxSyncsPerSecond / 4, 1, USUAL_SYNCS_PER_SECOND))),
          1);
    }
    double syncs = (double) need.ratePerSecond().getAsLong() * setting.syncs();
    long commits =
        Math.clamp((long) Math.ceil(2 * syncs / maxSyncsPerSecond), 1, pattern().groupSize());
    return pattern().stream(syncs / commits, commits);
  }

  /**
   * Evaluates the last throughput plateau. Leaves out the intervals next to a drop, which may mix
   * two.
   */
  CheckResult judged(ProbeSeries series, MeasuredDirectory directory, List<Finding> findings) {
    MeasuredWrites carried = MeasuredWrites.of(pattern(), series.result(), directory);
    if (carried.alone().skipped() != null) {
      return judged(carried, directory, findings);
    }
    List<Integer> ends = new ArrayList<>(RateDrops.in(series.rates()));
    ends.add(series.size());
    List<Plateau> plateaus = new ArrayList<>();
    int from = 0;
    for (int to : ends) {
      ProbeSeries level = series.range(from == 0 ? 0 : from + 1, to == series.size() ? to : to - 1);
      carried = MeasuredWrites.of(pattern(), level.result(), directory);
      plateaus.add(
          new Plateau(
              series.intervals().get(from).fromNs(),
              series.intervals().get(to - 1).toNs(),
              carried.perSecond(setting),
              carried.alone(),
              carried.groupedIfShared()));
      from = to;
    }
    return judged(carried, plateaus, directory, findings);
  }

  CheckResult judged(MeasuredWrites carried, MeasuredDirectory directory, List<Finding> findings) {
    return judged(carried, null, directory, findings);
  }

  private CheckResult judged(
      MeasuredWrites atFullSpeed,
      List<Plateau> plateaus,
      MeasuredDirectory directory,
      List<Finding> findings) {
    MeasuredWrites carried = atFullSpeed.with(atRate);
    List<Finding> syncs = CheckAnswer.aboutSyncs(findings);
    boolean measured = carried.alone().skipped() == null;
    Optional<Verdict> dropped = CheckAnswer.dropped(syncs);
    Verdict verdict = dropped.orElseGet(() -> verdict(carried, syncs));
    Outcome outcome = need.empty() ? null : CheckAnswer.outcome(verdict);
    boolean failsOnlyBeside = failureBeside().equals(Optional.of(verdict));
    return new CheckResult(
        system.name(),
        setting.title(),
        system.note(),
        directory.describe(),
        directory.writeCache().orElse(null),
        pattern().words(system.writes())
            + (setting.waits() ? "" : "; no commit waits for its sync"),
        carried.alone(),
        carried.groupedIfShared(),
        atRate.orElse(null),
        measured && setting.waits() ? carried.perSecond(setting) : null,
        measured ? new JudgedValues(carried, setting, need).words() : null,
        carried.driftPercent(),
        need.empty() ? null : need.toString(),
        need.slo().map(Slo::toString).orElse(null),
        need.published().map(StorageSystem.Requirement::source).orElse(null),
        outcome,
        outcome == Outcome.INCONCLUSIVE || dropped.isPresent() || failsOnlyBeside
            ? verdict.sentence()
            : null,
        outcome == Outcome.MET
            ? beside.map(it -> "With the background I/O, " + it.words() + ". ").orElse("")
                + verdict.sentence()
            : null,
        need.published().map(StorageSystem.Requirement::further).orElse(null),
        outcome == Outcome.NOT_MET && !failsOnlyBeside && DurableSyncs.of(syncs).passed()
            ? instead(atFullSpeed)
            : List.of(),
        syncs,
        plateaus,
        plateaus == null || plateaus.size() == 1 ? null : plateaus.getFirst().toNs(),
        null,
        beside.map(BackgroundCheck.Result::comparison).orElse(null));
  }

  private Verdict verdict(MeasuredWrites carried, List<Finding> syncs) {
    Optional<String> skipped = Optional.ofNullable(carried.alone().skipped());
    if (skipped.isEmpty() && carried.outcome(setting, need) == Outcome.NOT_MET) {
      return CheckAnswer.TOO_SLOW;
    }
    if (failureBeside().isPresent()) {
      return failureBeside().get();
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case WRITE_METHOD -> skipped.map(CheckAnswer::unsupported);
              case DURABLE_SYNCS -> DurableSyncs.gap(syncs);
              case PLAUSIBLE_TIMES -> CheckAnswer.implausible(carried.tooFast());
              case COMMIT_LATENCY -> unjudgedBound(carried);
              case EVERY_ROUND -> undecided(carried);
              case BACKGROUND ->
                  beside.flatMap(
                      it -> it.missing(need.slo(), paced -> bounded(paced).times(setting.syncs())));
            },
        CheckAnswer.tried(system.name(), syncs));
  }

  private Optional<Verdict> failureBeside() {
    return beside.filter(_ -> setting.waits()).flatMap(it -> it.failure(need.slo(), this::bounded));
  }

  /** A vendor bounds the time of a sync, and a user that of a commit since it was due. */
  private Latency bounded(MixedProbe.Paced paced) {
    return need.published().isPresent() ? paced.commits() : paced.responses();
  }

  private Optional<Gap> unjudgedBound(MeasuredWrites carried) {
    return Gap.unless(
        !carried.leavesUnjudged(setting, need),
        setting.waits()
            ? "the latency limit was not checked, because a commit also waits for the system's"
                + " timer"
            : "no commit waits for a sync, so slow syncs decide nothing",
        "measure the system's own commits");
  }

  private Optional<Gap> undecided(MeasuredWrites carried) {
    if (carried.outcome(setting, need) == Outcome.MET) {
      return Optional.empty();
    }
    String drift = Math.round(carried.driftPercent()) + " %";
    if (carried.timed(need).isPresent() && carried.atRate(need).isEmpty()) {
      return Optional.of(
          new Gap("the rate was raised to get enough commits", "use a longer --time"));
    }
    return CheckAnswer.tooFew("writes", need.slo(), carried.bounded(setting, need))
        .or(() -> CheckAnswer.tooClose(drift, "the requirement"));
  }

  /**
   * Returns only settings that sync, because giving up syncs is no solution for a slow disk. Nor is
   * a setting that gives up durability and still waits for a sync.
   */
  private List<DurabilitySetting> instead(MeasuredWrites carried) {
    return system.settings().stream()
        .filter(each -> !each.equals(setting) && each.sync().isMade() && each.advisable())
        .filter(each -> !each.waits() || each.guarantee() == Guarantee.POWER_LOSS)
        .filter(each ->
            !each.waits() || WritePattern.of(system.writes(), each).method() == pattern().method())
        .filter(each ->
            !each.waits()
                || atRate.isEmpty()
                || each.syncs() < setting.syncs()
                || each.policy() != setting.policy())
        .filter(each -> !each.waits() || carried.outcome(each, need) == Outcome.MET)
        .toList();
  }
}
