package org.ackmark.bench.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.DiskPulse;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.JmhParts;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.engine.Runner;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.BlockProbe;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.MeasurementMethod;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.judge.answer.Finalists;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.PlainJson;
import tools.jackson.databind.node.ObjectNode;

/**
 * Executes a benchmark run in several rounds. Each round measures every configuration in the
 * benchmark profile once. Not thread-safe; single use.
 */
sealed class RunSession implements Experiment permits CostAndLoss {

  private final RunPlan plan;
  private final List<PlannedObservation> subjects;
  private final BlockProbe probe;
  private final Deadline deadline;
  private ArmHosts hosts; // null until the doctor has accepted the machine
  private Rehearsal rehearsal; // null like the record
  private RunClock clock; // null like the record
  private LongSupplier writtenBytes; // by the device in this run, or 0; null like the record
  private BlockRecord record; // null until the first observation can start
  private boolean outOfTime;

  RunSession(RunPlan plan) {
    this.plan = plan;
    this.deadline = RunClock.deadline(plan, System::nanoTime);
    this.subjects = plan.schedule().observations();
    this.probe = new BlockProbe(plan.floors());
  }

  @Override
  public List<Observation> observations() {
    return record == null ? List.of() : record.observations();
  }

  @Override
  public Identity identity() {
    ObjectNode profile = PlainJson.MAPPER.valueToTree(plan.profile().resolvedTree());
    profile.put("disturbedAbovePercent", Disturbance.MAX_PERCENT);
    profile.put("disturbedInTurnsAbovePercent", Disturbance.MAX_TIME_SLICED_PERCENT);
    plan.question().putInto(profile);
    plan.request().putInto(profile);
    MeasurementMethod method = plan.reuse().method();
    int version = method.version(plan.profile().points().stream().map(it -> it.log()).toList());
    return new Identity(version, plan.profile().name(), profile, plan.schedule().seed());
  }

  @Override
  public Stream<Replication> replications() {
    return plan.profile().points().stream().flatMap(it -> it.log().replication().stream());
  }

  @Override
  public long neededBytes() {
    return plan.neededBytes();
  }

  @Override
  public long neededSecondBytes() {
    return plan.backgroundBytes();
  }

  @Override
  public List<String> announcement() {
    List<String> lines = new ArrayList<>(List.of(isSequential() ? plan.summary() : scope()));
    lines.addAll(new PlanNotes(plan).all());
    lines.addAll(new PlanNotes(plan).onBuilds());
    PortableVariants.sentence().ifPresent(lines::add);
    return List.copyOf(lines);
  }

  /** The time and the bytes follow once the disk is probed. */
  private String scope() {
    Profile profile = plan.profile();
    String scope =
        Quantities.count(profile.blocks(), "block")
            + " (rounds) of "
            + Quantities.count(profile.points().size(), "measurement");
    if (!profile.sustains()) {
      return scope;
    }
    String writers =
        profile.points().stream()
            .map(it -> Integer.toString(it.writers()))
            .distinct()
            .collect(Collectors.joining(" and with "));
    return scope + ": each row with " + writers + " in flight";
  }

  @Override
  public List<Arm> arms(RunConsole console) throws IOException, InterruptedException {
    hosts = ArmHosts.of(plan, console);
    return hosts.arms();
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    RemainingBlocks agenda =
        RemainingBlocks.rest(
            subjects,
            recording.observed(),
            probedBlocks(recording),
            plan.finalists(),
            isSequential());
    UsageCounter counter = UsageCounter.of(MeasuredDirectory.of(recording.work().path()));
    Usage before = counter.read();
    writtenBytes = () -> counter.read().since(before).deviceBytes().orElse(0);
    probe.resume(recording.probed());
    record = new BlockRecord(recording.results().observationLog(), agenda.past());
    try (ArmHosts _ = hosts;
        JmhParts parts = new JmhParts(recording.results());
        DiskPulse pulse = new DiskPulse(recording)) {
      record.begin(
          agenda.blocks().isEmpty()
              ? new Floors(recording.probed())
              : probe(recording, agenda.blocks().getFirst().getFirst().block()));
      DiskSpeed disk = DiskSpeed.probe(recording.folder("pulse"), record.before());
      RunWindows windows =
          new RunWindows(
              new Runner(recording, plan.session().hosts()),
              hosts,
              recording,
              parts,
              plan.profile(),
              pulse,
              disk);
      measureAll(agenda, windows, recording);
      parts.discard();
    }
    long written = writtenBytes.getAsLong();
    if (written > 0) {
      recording.console().overwrite("");
      recording.console().notes().println("the device wrote " + Quantities.size(written));
    }
    Stream<Observation> later = FollowUp.stored(recording.results());
    ExperimentEnd end =
        observations().isEmpty() && deadline.wasReached()
            ? new ExperimentEnd(RunStatus.FAILED, "--time ran out during the warm-up", List.of())
            : ExperimentEnd.of(Stream.concat(observations().stream(), later).toList());
    return end.withOutOfTime(outOfTime || deadline.wasReached());
  }

  /** Announces the run, and measures its blocks and what follows them. */
  private void measureAll(RemainingBlocks agenda, RunWindows windows, Recording recording)
      throws IOException, InterruptedException {
    List<List<PlannedObservation>> blocks = agenda.blocks();
    Floors floors = record.before();
    clock = new RunClock(plan, deadline, windows.disk(), floors);
    if (!isSequential()) {
      recording.console().notes().println(clock.announcement(blocks.size()));
    }
    rehearsal = new Rehearsal(windows, floors, deadline);
    ProgressLine progress =
        new ProgressLine(
                recording.console(),
                isSequential() ? 0 : observationsLeft(blocks),
                blocks.size() * clock.plannedBlockNs())
            .precededBy(plan.reuse().rehearsalNs())
            .followedBy(clock.afterBlocksNs());
    if (!blocks.isEmpty()) {
      for (PlannedObservation each : blocks.getFirst()) {
        rehearsal.precede(each);
      }
    }
    progress.restartClock();
    measure(
        blocks,
        Math.max(plan.profile().blocks(), 1 + agenda.lastNumber()),
        windows,
        progress,
        recording);
    if (plan.profile().sustains() && plan.profile().showsResults()) {
      FollowUp followUp = new FollowUp(windows, rehearsal, deadline, observations());
      new TiebreakRounds(followUp).measure(clock.sustainedNs());
      new SustainedRows(followUp).measure();
    }
    if (deadline.wasReached()) {
      progress.note("some measurements were left out, to end within --time");
    }
  }

  /** Only the floors of single logs need all of the probe's settings after each block. */
  private Floors probe(Recording recording, int block) throws IOException {
    return plan.probesInPlace()
        ? recording.probeInPlace(probe, block)
        : recording.probe(probe, block);
  }

  /** Returns how many observations these blocks will have; it is known only for the first. */
  private int observationsLeft(List<List<PlannedObservation>> blocks) {
    if (blocks.isEmpty()) {
      return 0;
    }
    Finalists finalists = plan.finalists();
    int next =
        finalists.of(blocks.getFirst(), PlannedObservation::resultPoint, observations()).size();
    return next
        + blocks.stream()
            .skip(1)
            .mapToInt(later -> finalists.expected(later, PlannedObservation::resultPoint).size())
            .sum();
  }

  private static Set<Integer> probedBlocks(Recording recording) {
    return recording.probed().stream()
        .map(ProbePoint::block)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /**
   * Measures block by block, and probes the device before the first block and after each. Completed
   * observations are on disk.
   *
   * @param last the highest block number, for the progress line
   * @throws InterruptedException if the run was stopped; completed observations are kept
   */
  private void measure(
      List<List<PlannedObservation>> blocks,
      int last,
      RunWindows windows,
      ProgressLine progress,
      Recording recording)
      throws IOException, InterruptedException {
    StoppingRule rule = new StoppingRule(plan.question().timeLimitNs(), System::nanoTime);
    int firstInJvm = -1;
    for (int i = 0; i < blocks.size() && clock.allowsBlock(i); i++) {
      int number = blocks.get(i).getFirst().block();
      if (firstInJvm != plan.question().firstInJvm(number)) {
        firstInJvm = plan.question().firstInJvm(number);
        hosts.renewArms();
      }
      List<PlannedObservation> block =
          plan.finalists().of(blocks.get(i), PlannedObservation::resultPoint, observations());
      if (isSequential()) {
        block = undecided(block, rule, progress, recording);
        if (block.isEmpty()) {
          break;
        }
      } else {
        progress.expect(observationsLeft(blocks.subList(i, blocks.size())));
      }
      if (!probe.isFresh(number)) {
        progress.pause("probing the device");
        record.begin(probe(recording, number));
      }
      for (List<PlannedObservation> arms : byPoint(block)) {
        if (!clock.allowsWindow(arms.getFirst().point())) {
          break;
        }
        measurePoint(arms, windows, progress, last);
        rule.measured(arms.getFirst().resultPoint(), number == firstInJvm);
      }
      hosts.endBlock();
      progress.pause("probing the device");
      Floors after = probe(recording, number + 1);
      record.end(after);
      record.begin(after);
      if (i + 1 < blocks.size()) {
        ProvisionalTable.show(plan, recording, observations());
      }
      progress.endBlock("block " + (number + 1) + (isSequential() ? "" : " of " + last));
      if (i == 0 && blocks.size() > 1 && clock.allowsBlock(1)) {
        var measured =
            block.stream()
                .map(PlannedObservation::point)
                .filter(it -> after.obstacle(it.log()).isEmpty())
                .toList();
        clock.correction(measured, writtenBytes.getAsLong()).ifPresent(progress::note);
      }
      if (candidateLosesData()) {
        recording.console().notes().println("stopped early: the candidate breaks its guarantee");
        break;
      }
    }
    progress.clear();
  }

  /** Measures and stores one point in each arm. An arm that can't run here is stored as skipped. */
  private void measurePoint(
      List<PlannedObservation> arms, RunWindows windows, ProgressLine progress, int last)
      throws IOException, InterruptedException {
    Floors floors = record.before();
    rehearsal.precede(arms.getFirst());
    progress.begin(title(arms.getFirst(), last));
    List<PlannedObservation> able = new ArrayList<>();
    for (PlannedObservation arm : arms) {
      Optional<Observation> skipped = arm.skipped(floors);
      skipped.ifPresentOrElse(it -> keep(arm, (_, _) -> it, progress, last), () -> able.add(arm));
    }
    if (able.isEmpty()) {
      return;
    }
    List<Observation> soFar = observations();
    var point = able.getFirst().point();
    List<Attempt> attempts;
    Observation window;
    do {
      attempts = windows.run(able, floors, rehearsal.lengthAfter(soFar), soFar);
      windows.recording().throwIfStopped();
      window = attempts.getFirst().observation(floors, null);
    } while (rehearsal.repeats(point, window, soFar) && clock.allowsWindow(point));
    if (!rehearsal.wasTooShort(window)) {
      attempts.forEach(attempt -> keep(attempt.subject(), attempt, progress, last));
    }
  }

  private void keep(
      PlannedObservation subject, BlockRecord.Measured measured, ProgressLine progress, int last) {
    record.add(measured);
    Observation ended = measured.observation(record.before(), null);
    String found =
        measured instanceof Attempt attempt && ended.status() != Status.FAILED
            ? inWords(attempt.result(), ended)
            : (ended.status() == Status.FAILED ? "FAILED: " : "skipped: ") + ended.why();
    if (isVerbose() || ended.status() == Status.FAILED) {
      progress.end(title(subject, last), found);
    } else {
      progress.endWithinBlock(title(subject, last), found);
    }
  }

  private static String inWords(TrialResult result, Observation ended) {
    Readings readings = result.readings();
    if (!readings.has(Metric.ACTIVE_NS)) {
      return Quantities.time(ended.durationNs());
    }
    String rate = Quantities.rate(Math.rint(readings.perSecond(readings.operations()))) + "/s";
    Long p99Ns = result.latency().p99Ns();
    return p99Ns == null ? rate : rate + ", p99 " + Quantities.time(p99Ns);
  }

  /** Returns whether every measurement gets a line of progress, also without a terminal. */
  boolean isVerbose() {
    return false;
  }

  private boolean isSequential() {
    return plan.question().isSequential();
  }

  /** Returns the part of a block that is still needed; empty if there is no time for it. */
  private List<PlannedObservation> undecided(
      List<PlannedObservation> block,
      StoppingRule rule,
      ProgressLine progress,
      Recording recording) {
    int firstInJvm = plan.question().firstInJvm(block.getFirst().block());
    List<Observation> soFar =
        observations().stream()
            // Later blocks give no whole value yet.
            .filter(each -> each.block() < firstInJvm || each.status() == Status.FAILED)
            .filter(each -> each.disturbedBy() != Observation.DisturbedBy.STOP)
            .toList();
    StoredRun run =
        new StoredRun(
            recording.results().path(), recording.run(), recording.environment(), soFar, false);
    Set<Point> decided = StoppingRule.decided(run);
    List<PlannedObservation> open =
        byPoint(block).stream()
            .filter(arms -> arms.stream().noneMatch(arm -> decided.contains(arm.resultPoint())))
            .flatMap(List::stream)
            .toList();
    if (open.isEmpty()
        || block.getFirst().block() > firstInJvm
        || rule.hasTimeFor(
            open.stream().map(PlannedObservation::resultPoint).collect(Collectors.toSet()))) {
      return open;
    }
    outOfTime = true;
    progress.note("stopped at the time limit, which --time sets");
    return List.of();
  }

  /** More blocks could not change the verdict of a comparison. */
  private boolean candidateLosesData() {
    return observations().stream()
        .filter(observation -> ArmChoice.CANDIDATE.equals(observation.arm()))
        .anyMatch(observation -> CountedSyncs.violation(observation).isPresent());
  }

  private String title(PlannedObservation subject, int blocks) {
    String total = isSequential() ? "" : "/" + blocks;
    return subject.title() + " block " + (subject.block() + 1) + total;
  }

  /** Groups the arms of each point, which are neighbours within a block. */
  private static List<List<PlannedObservation>> byPoint(List<PlannedObservation> block) {
    List<List<PlannedObservation>> all = new ArrayList<>();
    for (PlannedObservation subject : block) {
      boolean next =
          all.isEmpty() || !all.getLast().getLast().point().id().equals(subject.point().id());
      if (next || subject.arm() == null) {
        all.add(new ArrayList<>());
      }
      all.getLast().add(subject);
    }
    return all;
  }
}
