package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Quantities;

/**
 * Tests one log or program against one kind of disk fault on one file system. Each run injects one
 * fault. The data is checked after a remount, because the page cache may still hold data that the
 * disk has lost. Not thread-safe.
 */
final class DiskFaultTrial {
  /** The test stops after this many consecutive inconclusive runs. */
  private static final int MAX_UNCOUNTED = 20;

  /**
   * Includes small counts, because further operations overwrite the lost data and hide the loss.
   */
  private static final int[] OPERATIONS_AFTERWARDS = {1, 1, 3, 10, 40};

  private static final String NEVER_STRUCK = "the injected fault never triggered";
  private static final String DELAYED = "a delay decided the verdict";

  /** A state of a run in which a fault triggered, and its verdict. */
  record Judged(CrashableRun run, CrashState state, StateVerdict verdict, String story) {
    boolean isBroken() {
      return verdict.breaks(run.log(), state.crashClass());
    }
  }

  /** Receives the states in which a subject violated its guarantee. */
  @FunctionalInterface
  interface Listener {
    /** Receives a state, and a lane that is free meanwhile. */
    void broken(Judged judged, RecoveryLane lane) throws IOException;
  }

  private final PowerHarness harness;
  private final FaultedRuns runs;
  private final CrashClass fault;
  private final FaultTiming moments;
  private final SplittableRandom random;
  private final Map<String, Integer> uncounted = new TreeMap<>(); // runs by reason
  private CrashLoop loop = new CrashLoop(); // of the newest tally
  private final Deque<DiskFault> planned = new ArrayDeque<>();
  private Optional<Gap> gap = Optional.empty(); // why planned faults may be missing
  private boolean plannedTurn;
  private int uncountedInARow;
  private String breach; // the first protocol violation; null if there was none

  DiskFaultTrial(
      PowerHarness harness,
      FaultedRuns runs,
      CrashClass fault,
      FaultTiming moments,
      SplittableRandom random) {
    this.harness = harness;
    this.runs = runs;
    this.fault = fault;
    this.moments = moments;
    this.random = random;
  }

  /** Plans the faults that a program must meet between its steps, beside the random ones. */
  void planSteps() throws IOException, InterruptedException {
    Optional<DriverRuns> program = runs.program();
    if (fault == CrashClass.FULL && program.isPresent()) {
      FullAtStep.Plan plan = FullAtStep.plan(program.get());
      for (int i = 1; i < RehearsedDriver.ATTEMPTS && plan.gap().isPresent(); i++) {
        plan = FullAtStep.plan(program.get());
      }
      planned.addAll(plan.faults());
      gap = plan.gap();
    }
  }

  Optional<String> limit() {
    return runs.program().flatMap(program -> program.rehearsed().limit());
  }

  /** Returns whether a planned fault is left that could change the verdict. */
  boolean hasPlanned() {
    return !planned.isEmpty();
  }

  /**
   * Adds runs to a tally until there are enough, several recoveries have hung, or it is clear that
   * none counts.
   */
  void run(CrashTally tally, BooleanSupplier enough, Listener listener)
      throws IOException, InterruptedException {
    if (runs.forcesSyncs()) {
      tally.noteForcedSyncs();
    }
    loop = new CrashLoop();
    runs.program().ifPresent(program -> program.rehearsed().confirmation().forgetFailures());
    try {
      loop.run(() -> !enough.getAsBoolean(), () -> count(next(choose(tally)), tally, listener));
    } catch (SmallDiskException e) {
      loop.stop(e.gap());
      uncounted.clear(); // they are not why the row has no verdict
    }
  }

  private void count(List<Judged> states, CrashTally tally, Listener listener) throws IOException {
    if (states.isEmpty()) {
      if (uncountedInARow >= MAX_UNCOUNTED && !hasPlanned()) {
        loop.stop();
      }
      return;
    }
    uncountedInARow = 0;
    tally.addRun();
    states.getFirst().run.coverage().ifPresent(tally::cover);
    for (Judged each : states) {
      tally.add(random.nextLong(), each.verdict);
      loop.note(each.verdict, runs.log(), fault);
      if (each.isBroken()) {
        planned.clear();
        listener.broken(each, harness.lanes().first());
      }
    }
    if (loop.endRun(tally)) {
      uncounted.merge(DELAYED, 1, Integer::sum);
    }
  }

  /** Returns whether the budget is spent, and allows no planned fault beyond it. */
  boolean hasSpent(StateBudget budget, CrashTally tally) {
    return loop.hasSpent(budget, tally) && (!hasPlanned() || budget.isTimeUp());
  }

  /** Alternates planned faults with random ones, as long as the tally needs more states. */
  private DiskFault choose(CrashTally tally) {
    plannedTurn =
        hasPlanned() && (!plannedTurn || tally.isTelling() || uncountedInARow >= MAX_UNCOUNTED);
    if (plannedTurn) {
      return planned.remove();
    }
    // A program that needs only a block or two is missed by most amounts of free space.
    return fault == CrashClass.FULL && uncountedInARow % 2 == 1
        ? FullDisk.atStart(0)
        : moments.any(fault, random);
  }

  /** Returns the states of another run; none if it is no evidence. */
  private List<Judged> next(DiskFault chosen) throws IOException, InterruptedException {
    FaultInjection course =
        new FaultInjection(
            chosen, OPERATIONS_AFTERWARDS[random.nextInt(OPERATIONS_AFTERWARDS.length)]);
    CrashableRun run;
    try {
      run = runs.through(course);
    } catch (UsageException e) { // its later operations are unknown
      breach = breach == null ? e.getMessage() : breach;
      return uncounted("the driver violated the protocol");
    }
    Optional<String> story = course.story(runs.log());
    if (story.isEmpty()) {
      return uncounted(NEVER_STRUCK);
    }
    List<Judged> states = new ArrayList<>();
    for (CrashState state : chosen.states(run.trace())) {
      Optional<StateVerdict> verdict = judge(run, state);
      if (verdict.isEmpty()) {
        return uncounted("the file system itself was damaged");
      }
      verdict = harness.lanes().confirmed(run, state, verdict.get(), /* wasAlone= */ true);
      if (verdict.isEmpty()) {
        run.confirming().flatMap(Confirmation::gap).ifPresent(loop::stop);
        return uncounted("the check was unreliable");
      }
      states.add(new Judged(run, state, verdict.get(), story.get()));
    }
    boolean noticed =
        course.wasNoticed() || states.stream().anyMatch(each -> !each.verdict.isIntact());
    return noticed || !chosen.mayPassUnnoticed() ? states : uncounted(NEVER_STRUCK);
  }

  /** Returns the verdict on a state; empty if the blame for a failure is the file system's. */
  private Optional<StateVerdict> judge(CrashableRun run, CrashState state) throws IOException {
    RecoveryLane lane = harness.lanes().first();
    TracePlayer player = new TracePlayer(run.trace());
    Optional<StateVerdict> verdict = lane.judge(run, state, player.image(state));
    boolean broken = verdict.filter(v -> v.breaks(run.log(), state.crashClass())).isPresent();
    return broken && lane.isDamaged(player.image(state)) ? Optional.empty() : verdict;
  }

  private List<Judged> uncounted(String why) {
    uncounted.merge(why, 1, Integer::sum);
    uncountedInARow += plannedTurn ? 0 : 1;
    return List.of();
  }

  /** Returns why runs were not counted; empty if all were. */
  Optional<String> uncounted() {
    return uncounted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            uncounted.entrySet().stream()
                .map(each -> each.getKey() + " in " + Quantities.count(each.getValue(), "run"))
                .collect(Collectors.joining(", ", "", breach == null ? "" : "; " + breach)));
  }

  /**
   * Returns whether runs were left out in which the fault triggered, so that a loss may be unseen.
   */
  boolean mayHaveMissedALoss() {
    return uncounted.keySet().stream()
        .anyMatch(why -> !why.equals(NEVER_STRUCK) && !why.equals(DELAYED));
  }

  CrashRow row(CrashTally tally) {
    String fileSystem = harness.testedFs().type().text();
    return tally.tried() == 0 && !uncounted.isEmpty()
        ? CrashRow.skipped(runs.log(), fault, fileSystem, uncounted().orElseThrow())
        : loop.row(runs.log(), fault, fileSystem, tally).lacking(gap(tally));
  }

  private Optional<Gap> gap(CrashTally tally) {
    return gap.or(() -> runs.program().flatMap(program -> program.rehearsed().unfinished()))
        .or(() ->
            Optional.of(StateBudget.OUT_OF_TIME).filter(_ -> hasPlanned() && tally.isTelling()))
        .or(() ->
            Optional.ofNullable(breach)
                .map(why -> new Gap("after a fault, " + why, "correct the driver")));
  }
}
