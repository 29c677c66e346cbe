package org.ackmark.bench.tune;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.load.RateExperiment;
import org.ackmark.bench.load.RateObserver;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.replicas.MeasuredRoutes;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.MeasurementMethod;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.show.table.ShardNotes;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.wal.io.PosixDisk;

/**
 * Runs {@code ackmark tune} on this machine and records each load test. Not thread-safe; single
 * use.
 */
final class TuneSession extends RateExperiment {

  private static final String PROFILE = "tune";
  private static final int GROUP_BYTES = 4096;

  /** File systems on which a sync of an overwritten block writes no metadata. */
  private static final Set<String> IN_PLACE = Set.of("ext4", "xfs");

  private final TunePlan plan;

  TuneSession(TunePlan plan) {
    super(plan.loads());
    this.plan = plan;
  }

  @Override
  public Identity identity() {
    int version = MeasurementMethod.TUNING.version();
    return new Identity(version, PROFILE, plan.tree(), plan.seed());
  }

  @Override
  public long timeLimitNs() {
    return plan.budgetNs();
  }

  @Override
  public List<String> announcement() {
    return plan.summary();
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    requireDurableSyncs(plan.requirement(), recording.results().findings());
    ProgressLine progress = new ProgressLine(recording.console(), 0, plan.budgetNs());
    try (RateObserver _ = start(recording, progress, it -> it.log().label())) {
      Candidates candidates =
          plan.candidates(facts(recording), MeasuredRoutes.read(recording.results()));
      if (candidates.tried().isEmpty()) { // by the recovery time
        throw new UsageException(
            "no setting meets the recovery time limit: %s; increase --recover-within"
                .formatted(candidates.ruledOut().getLast().reason()));
      }
      TimeBudget budget = plan.budget();
      LossCheck losses = new LossCheck(recording, plan);
      TimedTrials trials =
          new TimedTrials(
              new LoadTrials(observer, plan.workload(), budget, recording.results()),
              budget,
              () -> uptimeNs() - losses.thirdPartyNs());
      Supplier<TuneRecords> records =
          () -> new TuneRecords(candidates.space(), budget, losses.known());
      Optional<SyncFloor> floor =
          trials.inTime(() -> floorAgainst(candidates, recording)).orElse(Optional.empty());
      if (floor.isPresent()) {
        return stored(records.get().of(floor.get(), candidates), recording);
      }
      CrashClass crash = plan.requirement().crash().crashClass();
      Tuner.LossJudge judge =
          finalists -> {
            losses.testThirdParty(finalists, crash);
            return trials.inTime(() -> losses.broken(finalists, crash));
          };
      SyncDoubts syncs = SyncDoubts.of(recording.results().findings());
      AlternativeSearch alternatives = new AlternativeSearch(candidates, trials, judge);
      TuningResult tuning =
          alternatives.tune(it -> {
            if (plan.hasAlternatives()) {
              progress.note(records.get().verdict(it, syncs).clause());
            }
          });
      recording.throwIfStopped(); // Ctrl-C may have come together with the end of the budget
      // No busy machine excuses a broken log, and no other load makes up for it.
      String name = tuning.best().candidate().log().name();
      Optional<String> failure =
          Optional.ofNullable(CountedSyncs.violations(observations()).get(name))
              .map(why -> "the best log is broken: " + why)
              .or(() -> tuning.best().failure().map(why -> "all load tests failed: " + why));
      if (failure.isPresent()) {
        return new ExperimentEnd(RunStatus.FAILED, failure.get(), List.of());
      }
      List<String> zones =
          new ZoneLoads(candidates.space().requirement(), trials).notes(tuning.best().finalist());
      List<String> background = compareBackground(tuning.best().finalist(), trials);
      List<Observation> verified =
          PooledLatency.measured(tuning.best().blocks()).stream()
              .map(block -> observations().get(block.number()))
              .toList();
      recording.throwIfStopped();
      Optional<String> lost = HostUse.lostIn(observations());
      TuneResult result =
          lost.map(which -> records.get().withoutHosts(tuning, which))
              .orElseGet(() -> records.get().of(tuning, syncs))
              .withSizes(SizeLatencies.in(verified).stream().findFirst().orElse(null))
              .plusNotes(zones)
              .plusNotes(background)
              .plusNotes(ShardNotes.starved(verified).stream().toList())
              .plusDiagnoses(BottleneckNotes.of(tuning.best().blocks(), observations()));
      if (plan.hasAlternatives() && lost.isEmpty()) {
        result =
            result.withAlternatives(
                records.get().verdicts(alternatives.results(), candidates.ruledOut(), syncs));
      }
      return stored(result, recording);
    } finally {
      recording.console().overwrite("");
    }
  }

  /** Measures a setting alone and beside the background I/O, if there is any, and returns notes. */
  private List<String> compareBackground(Finalist best, TimedTrials trials)
      throws IOException, InterruptedException {
    Optional<BackgroundIo> io = plan.workload().scenario().running();
    if (io.isEmpty()) {
      return List.of();
    }
    String tested =
        "Settings were tested with background I/O (%s; %s)."
            .formatted(io.get(), plan.workload().scenario().place().words());
    if (plan.budget().comparisonNs() == 0) {
      return List.of(
          tested + " With a longer --time, tune also shows whether a separate disk pays.");
    }
    long windowNs = plan.budget().windowNs(SettingTrials.Stage.VERIFICATION, best.ratePerSecond());
    Point point = plan.workload().onShardsOf(best.candidate().log()).at(best.ratePerSecond());
    for (int block = 0; block < SeparateDisk.MIN_BLOCKS; block++) {
      int number = block;
      trials.atLast(() -> observer.compare(point, number, 0, windowNs));
    }
    return List.of(tested);
  }

  /** The budget is for the whole command, so it includes the start of this JVM and the doctor. */
  private static long uptimeNs() {
    return TimeUnit.MILLISECONDS.toNanos(ManagementFactory.getRuntimeMXBean().getUptime());
  }

  private ExperimentEnd stored(TuneResult found, Recording recording) {
    TuneResult result =
        plan.store() ? found.withStoreKeys(StoreKeys.ofLoad(plan.recordBytes()).count()) : found;
    result.write(recording.results());
    TunedFile.write(recording.results().path(), result);
    return ExperimentEnd.COMPLETE.with(List.of(objective(result)));
  }

  /**
   * Returns the device floor if it rules out the objective. A run with loads is past this check.
   */
  private Optional<SyncFloor> floorAgainst(Candidates candidates, Recording recording)
      throws IOException, InterruptedException {
    return observations().isEmpty()
        ? FloorCheck.against(candidates, new SyncProbe(new PosixDisk(recording.folder("floor"))))
        : Optional.empty();
  }

  /**
   * Checks that syncs reach the device, before anything is measured.
   *
   * @throws UsageException if the power may fail and every setting would then lose more than is
   *     allowed
   */
  static void requireDurableSyncs(Requirement requirement, List<Finding> findings) {
    boolean matters = TuneEvidence.needsSyncs(requirement);
    Optional<Gap> ignored = SyncDoubts.of(findings).dropped().filter(_ -> matters);
    if (ignored.isPresent()) {
      throw new UsageException(
          "every setting loses acknowledged writes when the power fails here: %s, or relax"
                  .formatted(ignored.get().text())
              + " the requirement with --survive kernel");
    }
  }

  private Optional<Recovery> recovery(Recording recording)
      throws IOException, InterruptedException {
    OptionalLong withinNs = plan.requirement().recoverWithinNs();
    if (withinNs.isEmpty()) {
      return Optional.empty();
    }
    recording.console().overwrite("measuring log replay speed");
    Path folder = recording.folder("replayed");
    try {
      return Optional.of(
          Recovery.measured(folder, withinNs.getAsLong(), plan.recordBytes(), plan.store()));
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private Candidates.Facts facts(Recording recording) throws IOException, InterruptedException {
    Floors floors = observer.firstFloors();
    return new Candidates.Facts(
        floors.meanNs(ProbeMethod.FDATASYNC, GROUP_BYTES).orElse(0),
        floors.directRefused(),
        plan.workload().writers(),
        recovery(recording),
        IN_PLACE.contains(recording.environment().targets().getFirst().fileSystem()));
  }

  private static Objective objective(TuneResult result) {
    boolean met = result.outcome() == Outcome.MET;
    return new Objective(
        result.best().setting(),
        result.requirement(),
        result.outcome(),
        met ? result.best().ratePerSecond() : null,
        new TuneWords(result).answer());
  }
}
