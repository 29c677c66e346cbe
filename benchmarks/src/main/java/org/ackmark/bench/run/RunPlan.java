package org.ackmark.bench.run;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.run.Estimate.CostModel;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.BlockProbe;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.answer.Finalists;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.stats.SequentialMean;
import org.ackmark.wal.spi.LogProvider;

/**
 * The plan of a benchmark run: which configurations to measure, in which order, and which builds to
 * compare. The plan is created before any file is written. Immutable.
 *
 * @param profile the benchmark profile, adjusted for the overrides, log variants and third-party
 *     logs given on the command line
 * @param arms the builds to compare; empty if only the current build is measured
 * @param builds the builds of the user's logs in the arms; empty if all arms have the same plugins
 * @param deadlineNs the time within which a run of one build must end; 0 for no limit
 */
@RecordBuilder
record RunPlan(
    SessionOptions session,
    Profile profile,
    Schedule schedule,
    List<RunArm> arms,
    Optional<LogBuilds> builds,
    GateQuestion question,
    long deadlineNs,
    RunRequest request)
    implements RunPlanBuilder.With {
  /** Unless the user limits the time of a comparison, it suffices for about so many blocks. */
  private static final int DEFAULT_BLOCKS = 20;

  private static final int MAX_BLOCKS = 1_000;

  /** A wider margin is decided by the few sets of JVMs that any verdict needs. */
  private static final double FINE_MARGIN_PERCENT = 5;

  /** Most noise is new with each opening of a log, and most time goes into a new JVM's warm-up. */
  private static final int BLOCKS_PER_JVM = 4;

  /** The control of the simulated power cuts, during which their code is compiled. */
  private static final long POWER_CUT_CONTROL_NS = 4_000_000_000L;

  /** The simulations in flight at the end of a variant's time are completed. */
  private static final long POWER_CUT_OVERRUN_NS = 1_500_000_000L;

  /** Starting the program and examining the machine, before the first probe. */
  static final long START_NS = 4_000_000_000L;

  /** Deleting the logs and writing the report. */
  static final long END_NS = 3_000_000_000L;

  /** Warming up, preparing files, probing and settling. */
  private static final long BESIDE_OPEN_LOAD_NS = 6_000_000_000L;

  /**
   * Reads the profile and draws the order.
   *
   * @param name name of an embedded profile, or path of a file
   * @param variants the variants to measure; empty for all
   * @param overrides changes to the profile
   * @param foreignLogs names of third-party logs to measure too
   * @param seed seed of the order; empty for the profile's own, or a random one
   * @throws UsageException if profile, variant, key or third-party log is wrong, or nothing is left
   *     to measure
   */
  static RunPlan of(
      SessionOptions session,
      String name,
      List<String> variants,
      List<Change> overrides,
      List<String> foreignLogs,
      ArmChoice choice,
      OptionalLong seed) {
    Profile read = // a comparison needs its blocks
        choice.arms().isEmpty()
            ? ProfileDefaults.read(name, overrides, variants)
            : ProfileReader.read(name, overrides, variants);
    Map<String, LogProvider> foreign = providers(variants, foreignLogs, read, choice.logs());
    List<String> named = new ArrayList<>(variants); // none for all
    named.addAll(variants.isEmpty() ? List.of() : foreignLogs);
    if (variants.isEmpty() && choice.logs().isPresent()) { // the other logs would not differ
      named.addAll(foreignLogs.isEmpty() ? choice.logs().get().names() : foreignLogs);
    }
    if (read.finalists() > 0) {
      List.copyOf(named).stream()
          .filter(foreign::containsKey)
          .flatMap(log -> foreign.get(log).tunings().stream())
          .forEach(tuning -> named.add(tuning.name()));
    }
    if (!choice.arms().isEmpty()) { // builds take short turns, which a sustained window can't
      read = read.withLimits(read.limits().withSustainNs(0));
    }
    Profile asked = read.withForeignLogs(foreign.values()).onlyVariants(named);
    Profile seeded = seed.isPresent() ? asked.withSeed(seed.getAsLong()) : asked;
    Profile profile = session.secondDirectory().isPresent() ? seeded.withSecondDirectory() : seeded;
    for (String log : foreignLogs) {
      if (profile.points().stream().noneMatch(point -> point.log().name().equals(log))) {
        throw new UsageException(
            "profile '%s' has no workload for log '%s'; third-party logs run commit, append, recovery and tradeoffs, without replication; only those with a store run the other store benchmarks"
                .formatted(profile.name(), log));
      }
    }

    if (profile.points().isEmpty()) {
      throw new UsageException(
          "profile '" + profile.name() + "' has no workload for the selected variants");
    }
    profile
        .points()
        .forEach(point -> ReplicaHosts.require(point.log().replication(), session.hosts()));
    List<RunArm> arms = choice.arms();
    profile.points().forEach(point -> requirePlayable(point.scenario(), profile.limits(), arms));
    arms.forEach(arm -> requireReached(arm, profile));
    JvmReuse reuse = JvmReuse.of(profile, arms);
    reuse.needs().require(reuse.heap(), Math.max(arms.size(), reuse.liveJvms()));
    Schedule schedule = schedule(profile, SessionOptions.newSeed(), arms, choice.logs());
    return new RunPlan(
        session, profile, schedule, arms, choice.logs(), GateQuestion.NONE, 0, RunRequest.NONE);
  }

  private static Schedule schedule(
      Profile profile, long seed, List<RunArm> arms, Optional<LogBuilds> builds) {
    Schedule schedule =
        Schedule.of(profile, seed).withArms(arms.stream().map(RunArm::name).toList());
    return builds
        .map(logs -> schedule.withLogs(Set.of(ArmChoice.BASE, ArmChoice.CONTROL), logs::inBase))
        .orElse(schedule);
  }

  long defaultTimeLimitNs() {
    return Duration.ofMinutes(1 + Duration.ofNanos(DEFAULT_BLOCKS * blockNs()).toMinutes())
        .toNanos();
  }

  long blockNs() {
    long turnsNs = WarmUp.IN_TURNS_NS * schedule.blocks().getFirst().size();
    return estimate(schedule, CostModel.TYPICAL, DiskSpeed.TYPICAL).timeNs() / profile.blocks()
        + turnsNs;
  }

  /**
   * Returns a copy for a question. With a time limit it has more blocks than seem to fit, because
   * the machine may be fast, and decided benchmarks leave their time to the others.
   */
  RunPlan deciding(Double marginPercent, long timeLimitNs) {
    boolean fine = timeLimitNs > 0 && marginPercent != null && marginPercent <= FINE_MARGIN_PERCENT;
    int perJvm = fine && armsCanKeepJvms() ? BLOCKS_PER_JVM : 1;
    GateQuestion asked = new GateQuestion(marginPercent, timeLimitNs, perJvm);
    long fitting = (perJvm + Math.min(3, profile.points().size())) * timeLimitNs / blockNs();
    int blocks =
        asked.isSequential()
            ? Math.clamp(fitting, SequentialMean.MIN_VALUES * perJvm, MAX_BLOCKS)
            : profile.blocks();
    return withBlocks(blocks).withQuestion(asked);
  }

  /** Returns a copy with so many blocks, in an order from the same seed. */
  RunPlan withBlocks(int blocks) {
    Profile changed = profile.withBlocks(blocks);
    return withProfile(changed).withSchedule(schedule(changed, schedule.seed(), arms, builds));
  }

  /** A fixed warm-up would save no time, and a recovery needs a cold JVM. */
  private boolean armsCanKeepJvms() {
    return profile.limits().warmUp().automatic()
        && arms.size() * profile.points().size() <= WarmWorkers.fitting(reuse().heap())
        && profile.points().stream()
            .noneMatch(it -> it.benchmark().needsFiles() || it.log().replication().isPresent());
  }

  static void requirePlayable(Scenario scenario, Limits limits, List<RunArm> arms) {
    if (scenario.background() != null && !arms.isEmpty()) {
      throw new UsageException(
          "compared builds are interleaved in time slices that are too short for bursts of"
              + " background I/O; omit 'background', or gate against a baseline");
    }
    if (!scenario.parameters().isEmpty() && arms.stream().anyMatch(arm -> arm.against() != null)) {
      throw new UsageException(
          "another build of Ackmark may ignore '%s'; omit it, or gate against a baseline"
              .formatted(String.join("', '", scenario.parameters().keySet())));
    }
    long bytes = scenario.backgroundBytes(limits.timeNs());
    if (2 * bytes > limits.bytes()) {
      throw new UsageException(
          "the background I/O writes %s in each measurement, which is more than half of observation.bytes (%s); raise that, as in -p observation.bytes=%s"
              .formatted(
                  Quantities.size(bytes),
                  Quantities.size(limits.bytes()),
                  Quantity.ofBytes(bytes + Math.max(bytes, limits.bytes()))));
    }
  }

  private static void requireReached(RunArm arm, Profile profile) {
    boolean slowsSyncs = arm.handicap().filter(each -> each.syncDelayNs() > 0).isPresent();
    if (slowsSyncs && !profile.engines().isEmpty()) {
      throw new UsageException(
          "handicap '%s' slows only the syncs of Ackmark's own logs, but the profile measures "
                  .formatted(arm.handicap().orElseThrow().text())
              + (profile.engines().contains(LogSpec.RATIS) ? "Apache Ratis" : "etcd")
              + ", which opens its files itself; omit the handicap or the engine");
    }
  }

  /** Returns the estimate for a typical disk. */
  Estimate estimate() {
    return estimate(DiskSpeed.TYPICAL, Floors.NONE);
  }

  /** Returns the estimate for the whole run, without the logs that can't run on this disk. */
  Estimate estimate(DiskSpeed disk, Floors floors) {
    CostModel cost = costModel();
    Schedule expected = expectedSchedule();
    Estimate blocks =
        estimate(expected.only(it -> floors.obstacle(it.log()).isEmpty()), cost, disk);
    FollowUpCost followUp = followUpCost(disk, floors);
    // The costs of unrehearsed observations are generous enough to cover these.
    long besideNs = reuse().rehearsalNs() > 0 ? START_NS + END_NS : 0;
    long timeNs = besideNs + blocks.timeNs() + followUp.timeNs() + laterStagesNs();
    // A comparison has more blocks than fit into its time.
    double share =
        question.isSequential() ? Math.min(1, (double) question.timeLimitNs() / timeNs) : 1;
    return new Estimate(
        expected,
        question.isSequential() ? question.timeLimitNs() : timeNs,
        estimate(schedule, cost, disk).maxBytes() + DiskSpeed.PROBE_BYTES,
        (long) (share * blocks.likelyBytes() + followUp.bytes()));
  }

  /** Returns what the run probably writes up to the end of its first block. */
  long likelyBytes(List<Point> firstBlock, DiskSpeed disk) {
    Schedule first = new Schedule(schedule.seed(), List.of(firstBlock), schedule.arms());
    return estimate(first, costModel(), disk).likelyBytes();
  }

  private CostModel costModel() {
    BlockProbe probe = new BlockProbe(floors());
    long probeNs =
        reuse().rehearsalNs() > 0 ? probe.timeNs(probesInPlace()) : CostModel.TYPICAL.probeNs();
    return CostModel.TYPICAL.withProbe(probeNs, probe.writtenBytes());
  }

  private Estimate estimate(Schedule of, CostModel cost, DiskSpeed disk) {
    return Estimate.of(profile, reuse(), of, cost, disk);
  }

  FollowUpCost followUpCost(DiskSpeed disk, Floors floors) {
    return FollowUpCost.of(
        profile.points().stream().filter(it -> floors.obstacle(it.log()).isEmpty()).toList(),
        reuse(),
        disk);
  }

  /** Returns the estimate in one line. */
  String summary() {
    Estimate estimate = estimate();
    String bytes = Quantities.size(estimate.likelyBytes());
    return question.isSequential()
        ? "until decided, within %s; on a fast disk about %s written in that time"
            .formatted(Quantities.duration(question.timeLimitNs()), bytes)
        : "%s of %s%s; on a fast disk about %s, and %s written"
            .formatted(
                Quantities.count(estimate.schedule().observations().size(), "observation"),
                profile.sustains() ? "up to " : "",
                Quantities.exactTime(profile.limits().timeNs()),
                Quantities.duration(estimate.timeNs()),
                bytes);
  }

  /** Returns whether some rate lasts only if its window waits for the disks. */
  boolean paysWriteBack() {
    return profile.points().stream()
        .anyMatch(it -> new LogSpace(it, profile.limits()).paysWriteBack());
  }

  JvmReuse reuse() {
    return JvmReuse.of(profile, arms);
  }

  /** Returns the providers of the third-party logs. */
  List<LogProvider> foreign() {
    return profile.logs().stream().flatMap(log -> log.provider().stream()).toList();
  }

  Finalists finalists() {
    return new Finalists(profile.finalists(), rivals());
  }

  /** Returns the labels of the third-party logs, without those that only check the measurement. */
  Set<String> rivals() {
    return foreign().stream()
        .filter(log -> !log.isControl())
        .map(LogProvider::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the schedule with as many third-party logs after the first block as will go on. */
  private Schedule expectedSchedule() {
    List<List<Point>> blocks = new ArrayList<>();
    for (List<PlannedObservation> block :
        Groups.by(schedule.observations(), PlannedObservation::block).values()) {
      List<PlannedObservation> kept =
          blocks.isEmpty() ? block : finalists().expected(block, PlannedObservation::resultPoint);
      blocks.add(kept.stream().map(PlannedObservation::point).toList());
    }
    return new Schedule(schedule.seed(), blocks, schedule.arms());
  }

  /** Returns the time for what follows the measurements: power cuts and an open load. */
  long laterStagesNs() {
    int foreign = foreign().size();
    int finalists = profile.finalists() > 0 ? profile.finalists() : foreign;
    int logs = profile.labels().size() - foreign + Math.min(finalists, foreign);
    long eachNs = profile.limits().warmUp().ns() + profile.limits().timeNs() + BESIDE_OPEN_LOAD_NS;
    int rates = foreign > 0 ? profile.openLoadPercents().size() : 0;
    long cutsNs = powerCutsNs() + ReplicaPowerCuts.of(this).timeNs();
    return cutsNs + eachNs * rates * logs * profile.blocks();
  }

  /** Returns the time for all simulated power cuts, if no earlier run has simulated them. */
  private long powerCutsNs() {
    int variants = bareLogsToCut().size();
    return variants == 0
        ? 0
        : POWER_CUT_CONTROL_NS + variants * (profile.powerCutsNs() + POWER_CUT_OVERRUN_NS);
  }

  /**
   * Returns the variants whose power cuts are simulated: Ackmark's own single logs that have files.
   * A run that compares builds has none, because only this build can be simulated.
   */
  List<LogSpec> powerCutVariants() {
    if (profile.powerCutsNs() == 0 || !arms.isEmpty()) {
      return List.of();
    }
    return profile.points().stream()
        .map(profile::unsharded)
        .filter(log -> log.replication().isEmpty() && log.fileMethod().isPresent())
        .distinct()
        .toList();
  }

  /** Returns the probe settings that yield the device floors of the commits. */
  List<Setting> floors() {
    return schedule.observations().stream()
        .flatMap(subject -> subject.floor().stream())
        .distinct()
        .toList();
  }

  /** Returns whether the probes after the first repeat only the reference write. */
  boolean probesInPlace() {
    return reuse().rehearsalNs() > 0 && floors().isEmpty();
  }

  /** Returns the space that the largest background I/O needs in each of its places. */
  long backgroundBytes() {
    return profile.points().stream()
        .mapToLong(point -> point.scenario().occupiedBytes())
        .max()
        .orElse(0);
  }

  long neededBytes() {
    return backgroundBytes()
        + LogFiles.totalBytes(
            schedule.observations().stream()
                .flatMap(each -> LogSpace.needs(each, profile.limits())),
            new BlockProbe(floors()).occupiedBytes());
  }

  /**
   * Returns the named third-party logs, and the added ones unless only others are named; in a race
   * also their tunings.
   */
  private static Map<String, LogProvider> providers(
      List<String> variants,
      List<String> foreignLogs,
      Profile profile,
      Optional<LogBuilds> builds) {
    Map<String, LogProvider> found = new LinkedHashMap<>();
    for (String name : foreignLogs) {
      Optional<LogProvider> built = builds.flatMap(it -> it.candidate().log(name));
      found.put(name, built.or(() -> Logs.foreign(name)).orElseThrow(() -> unknown(name)));
    }
    if (found.isEmpty() || !variants.isEmpty()) {
      Stream<LogProvider> built =
          builds.stream()
              .flatMap(
                  it -> it.names().stream().map(name -> it.candidate().log(name).orElseThrow()));
      Stream.concat(Logs.added().stream(), built)
          .filter(profile::takes)
          .forEach(log -> found.put(log.name(), log));
    }
    if (profile.finalists() > 0) {
      List.copyOf(found.values()).stream()
          .flatMap(log -> log.tunings().stream())
          .forEach(tuning -> found.put(tuning.name(), tuning));
    }
    return found;
  }

  private static UsageException unknown(String name) {
    List<String> known = Logs.foreign().stream().map(LogProvider::name).toList();
    return new UsageException(
        known.isEmpty()
            ? "there is no third-party log '%s': no provider is on the class path".formatted(name)
            : "there is no third-party log '%s'; %s"
                .formatted(name, NearestName.hint(name, known)));
  }

  /** Leaves out logs that are only measured under a store: {@link ReplicaPowerCuts} tests those. */
  List<LogSpec> bareLogsToCut() {
    return profile.points().stream()
        .filter(point -> !point.benchmark().usesStore())
        .map(profile::unsharded)
        .filter(powerCutVariants()::contains)
        .distinct()
        .toList();
  }
}
