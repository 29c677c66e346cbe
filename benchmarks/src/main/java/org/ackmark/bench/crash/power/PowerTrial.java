package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.crash.power.StateSelection.Chosen;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Runs the power loss test for one log or program on one file system. Records several runs, and
 * checks recovery from simulated crashes in each. Not thread-safe.
 */
final class PowerTrial {
  private static final int RUNS = 4; // the minimum, however few states are wanted
  private static final int MAX_OF_A_RUN = 500;
  private static final int MAX_FAILED_RUNS = 3;
  private static final int MAX_OF_A_LOG_RUN = 100; // a log has more kinds of runs
  private static final int MAX_OF_A_LARGE_RUN = 8;
  private static final int KERNEL_OF_A_RUN = CrashOutcome.MIN_STATES / CrashOutcome.MIN_RUNS;

  /** Each kind of run of a log gets a few states of each of these groups, whatever the budget. */
  private static final List<Set<Shape>> SHAPES_OF_A_KIND =
      List.of(
          Set.of(Shape.KEPT),
          Set.of(Shape.DROPPED, Shape.PREFIX),
          Set.of(Shape.ONE_DROPPED, Shape.SUBSET),
          Set.of(Shape.TORN_SECTORS, Shape.TORN_BLOCKS));

  private static final int STATES_OF_A_GROUP = 4;
  private static final int CANDIDATES_OF_A_GROUP = 24;
  private static final int RESTARTS = 6;
  private static final int RESTARTS_OF_A_LOG = 3; // some kinds of its runs begin with a crash, too
  private static final Gap KINDS_LEFT_OUT =
      new Gap(
          "the test ended before the log was crashed under every kind of load",
          "correct any failure, and repeat it");

  private final PowerHarness harness;
  private final SmallestFailures failures;
  private final SplittableRandom random;
  private Runs remounted; // shows what ext4 may have hidden; null if there is nothing
  private Optional<String> untraced = Optional.empty(); // why no run so far has a trace
  private boolean traced;
  private int failedRuns; // in a row, without a crash
  private PowerTally tally; // null until the trial runs
  private Optional<Gap> gap = Optional.empty(); // why required states are missing

  /** Records one run of a subject after another, all on one file system. Not thread-safe. */
  interface Runs {
    CrashedLog log();

    /**
     * Records the next run. Blocks until its power was cut.
     *
     * @throws LogFailedException if a log failed on a working device
     */
    CrashableRun next() throws IOException, InterruptedException;

    /** Makes the next run of the same kind as the last one, which was no evidence. */
    default void repeatKind() {}

    /** Returns whether a kind of run is still untried that may reveal other mistakes. */
    default boolean hasUntriedKind() {
      return false;
    }

    /** Returns the runs of a program; empty for a log. */
    default Optional<DriverRuns> program() {
      return Optional.empty();
    }

    /** Returns the runs in which the subject can be paused and restarted. */
    default Optional<ShortRuns> shortRuns() {
      return Optional.empty();
    }

    /** Returns runs with other mount options, the first of which is like the last one here. */
    Runs mountedWith(String options);

    /** Lets no run continue from a power loss. */
    default void keepPower() {}

    default Optional<TestedLog> thirdParty() {
      return Optional.empty();
    }

    /** Returns whether a run forces syncs that the subject would never make by itself. */
    default boolean forcesSyncs() {
      return false;
    }
  }

  PowerTrial(PowerHarness harness, SmallestFailures failures, SplittableRandom random) {
    this.harness = harness;
    this.failures = failures;
    this.random = random;
  }

  /** Records and crashes runs until the budget is spent, or several recoveries have hung. */
  void run(Runs runs, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    long commits = Math.max(CrashesBetweenSteps.MAX_COMMITS, budget.states());
    Task sample = () -> sample(runs, budget, notes);
    Task step = () -> step(runs, commits, budget::isTimeUp, notes);
    Task unhide = () -> unhide(runs, commits, budget::isTimeUp, notes);
    boolean whole = notes.isFirstRound() && (budget.allowsAVerdict() || runs.program().isPresent());
    run(runs, notes, whole ? List.of(sample, step, unhide) : List.of(sample));
  }

  private void sample(Runs runs, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    CrashLoop loop = tally.loop();
    boolean isLog = runs.program().isEmpty();
    if (isLog && !budget.allowsAVerdict()) {
      tally.stayBelowAPass();
    } else if (isLog && notes.isFirstRound() && !tryEachKind(runs, budget, notes)) {
      return;
    }
    int states = Math.clamp(budget.states() / RUNS, 1, isLog ? MAX_OF_A_LOG_RUN : MAX_OF_A_RUN);
    BooleanSupplier enough = () -> loop.hasSpent(budget, tally.worst());
    BooleanSupplier enoughOfKernel =
        () ->
            tally.isBroken(CrashClass.KERNEL)
                || loop.hasSpent(budget.forAVerdict(), tally.of(CrashClass.KERNEL));
    Tasks.Action<CrashableRun> check =
        run -> {
          List<Chosen> chosen = spread(run, states);
          // The budget may end within the run, and must not always leave out the same part.
          int first = isLog ? random.nextInt(chosen.size() + 1) : 0;
          tally.check(run, chosen.subList(first, chosen.size()), enough);
          tally.check(run, chosen.subList(0, first), enough);
          if (!enoughOfKernel.getAsBoolean()) {
            tally.check(run, ofShapes(run, KERNEL_OF_A_RUN, Set.of(Shape.KEPT)), enoughOfKernel);
          }
        };
    boolean needsKinds = !isLog && notes.isFirstRound();
    loop.run(
        () ->
            !enough.getAsBoolean()
                || !enoughOfKernel.getAsBoolean()
                || (needsKinds
                    && runs.hasUntriedKind()
                    && !tally.isSettled()
                    && !budget.isTimeUp()),
        () -> judgeNext(runs, check, notes));
  }

  /** Crashes each kind of run of a log in a few states. Returns whether none was left out. */
  private boolean tryEachKind(Runs runs, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    gap = Optional.of(KINDS_LEFT_OUT);
    tally
        .loop()
        .run(
            () -> runs.hasUntriedKind() && !tally.hasFailedFast() && !budget.isTimeUp(),
            () ->
                judgeNext(runs, run -> tally.check(run, someOfEachShape(run), () -> false), notes));
    boolean leftOut = runs.hasUntriedKind() || tally.loop().isOver();

    if (!leftOut && runs.thirdParty().isPresent()) {
      notes.restarts.test(
          runs.thirdParty().get(),
          harness.folder().resolve("restarted"),
          failures.folder,
          harness.testedFs().type().text(),
          tally.rows());
    }
    gap =
        Optional.of(budget.isTimeUp() ? StateBudget.OUT_OF_TIME : KINDS_LEFT_OUT)
            .filter(_ -> leftOut);
    return !leftOut;
  }

  /** Picks at random, because so few evenly spaced states would always miss the same moments. */
  private List<Chosen> someOfEachShape(CrashableRun run) {
    int count = run.isLarge() ? 1 : STATES_OF_A_GROUP;
    List<Chosen> chosen = new ArrayList<>();
    for (Set<Shape> shapes : SHAPES_OF_A_KIND) {
      List<Chosen> candidates = new ArrayList<>(ofShapes(run, CANDIDATES_OF_A_GROUP, shapes));
      Collections.shuffle(candidates, random);
      // A few more states cost less than one more run for the verdict on kernel crashes.
      boolean lacking = shapes.contains(Shape.KEPT) && !tally.of(CrashClass.KERNEL).isTelling();
      candidates.stream().limit(lacking ? 2L * count : count).forEach(chosen::add);
    }
    chosen.sort(Comparator.comparingInt(each -> each.state().cut()));
    return chosen;
  }

  private List<Chosen> ofShapes(CrashableRun run, int wanted, Set<Shape> shapes) {
    int count = run.isLarge() ? Math.min(MAX_OF_A_LARGE_RUN, wanted) : wanted;
    return count == 0
        ? List.of()
        : StateSelection.ofShapes(run.trace(), count, random.nextLong(), shapes);
  }

  private List<Chosen> spread(CrashableRun run, int wanted) {
    return ofShapes(run, wanted, Set.of(Shape.values()));
  }

  private void step(Runs runs, long maxCommits, BooleanSupplier overdue, CrashNotes notes)
      throws IOException, InterruptedException {
    Optional<DriverRuns> program = runs.program();
    Optional<ShortRuns> brief = runs.shortRuns();
    if (brief.isEmpty() || tally.isSettled() || (program.isEmpty() && gap.isPresent())) {
      return;
    }
    gap = Optional.of(KINDS_LEFT_OUT);
    if (program.isEmpty() && tally.hasFailedFast()) {
      return;
    }
    Optional<Gap> missing =
        Optional.of(StateBudget.OUT_OF_TIME).filter(_ -> overdue.getAsBoolean());
    gap = Optional.of(StateBudget.INTERRUPTED);
    if (missing.isEmpty() && !isSimulatedToo(runs)) {
      notes.progress(where(runs) + "between system calls");
      Optional<Gap> steps =
          new CrashesBetweenSteps(brief.get(), tally, maxCommits, random.nextLong()).run(overdue);
      missing = program.flatMap(it -> it.rehearsed().unfinished()).or(() -> steps);
      program.flatMap(it -> it.rehearsed().limit()).ifPresent(notes::warn);
    }
    if (missing.isEmpty()) {
      notes.progress(where(runs) + "after a recovery");
      int restarts = program.isPresent() ? RESTARTS : RESTARTS_OF_A_LOG;
      missing = new CrashesAfterRecovery(brief.get(), restarts, tally, random, notes).run(overdue);
    }
    gap = missing;
  }

  /**
   * Returns whether it is one of Ackmark's logs. The simulation crashes those between all their
   * calls, on a disk that keeps only what POSIX guarantees.
   */
  private static boolean isSimulatedToo(Runs runs) {
    return runs.program().isEmpty() && runs.thirdParty().isEmpty();
  }

  /**
   * Tests what the file system has hidden. This comes last, so that no failure needs it in vain.
   */
  private void unhide(Runs runs, long maxCommits, BooleanSupplier overdue, CrashNotes notes)
      throws IOException, InterruptedException {
    if (gap.isPresent() || tally.isSettled() || isSimulatedToo(runs)) {
      return;
    }
    if (remounted != null && !tally.hasLost()) {
      notes.progress(where(runs) + HiddenReplacements.WHERE);
      gap = Optional.of(StateBudget.INTERRUPTED);
      CrashableRun run = remounted.next();
      tally.checkGuarantee(run, run.suspicious());
      gap =
          new CrashesBetweenSteps(
                  remounted.shortRuns().orElseThrow(), tally, maxCommits, random.nextLong())
              .afterCommits(overdue);
      notes.cover(HiddenReplacements.WHERE + ", because a file is replaced without a sync");
    }
    gap =
        gap.or(() ->
            untraced.map(why ->
                new Gap(
                    "direct writes and replaced files can't be tested without a trace of system calls (%s)"
                        .formatted(why),
                    "run where tracefs is available")));
  }

  /** Notes what the system calls of a run show. */
  private void examine(Runs runs, CrashableRun run, CrashNotes notes) {
    traced |= run.calls().missing().isEmpty();
    untraced = Optional.of(run.calls().missing()).filter(_ -> !traced);
    if (remounted == null && !isSimulatedToo(runs)) {
      remounted = HiddenReplacements.optionsToShow(run).map(runs::mountedWith).orElse(null);
    }
    if (run instanceof DriverRun program) {
      DriverRuns.coverFiles(program, notes);
    }
  }

  private String where(Runs runs) {
    return runs.log().variant() + " on " + harness.testedFs().type().text() + ": ";
  }

  /**
   * Records one run that counts, and crashes it in at least this many states, if it has them. Half
   * of them are spread over the run, even if there are enough suspicious ones.
   *
   * @param stepped whether it is also crashed between its steps, and after a recovery
   */
  void runOnce(Runs runs, int states, boolean stepped, CrashNotes notes)
      throws IOException, InterruptedException {
    AtomicBoolean counted = new AtomicBoolean();
    Tasks.Action<CrashableRun> check =
        run -> {
          // One state may repeat a suspicious one.
          int count = Math.max(states / 2, states - run.suspicious().size()) + 1;
          tally.check(run, spread(run, count), () -> false);
        };
    Task sample =
        () ->
            tally
                .loop()
                .run(() -> !counted.get(), () -> counted.set(judgeNext(runs, check, notes)));
    Task step =
        stepped
            ? () -> step(runs, CrashesBetweenSteps.MAX_COMMITS, () -> false, notes)
            : () -> gap = Optional.empty();
    run(runs, notes, List.of(sample, step));
  }

  /** Records a run, and checks its suspicious states and a sample. Returns whether it counts. */
  private boolean judgeNext(Runs runs, Tasks.Action<CrashableRun> sample, CrashNotes notes)
      throws IOException, InterruptedException {
    if (tally.worst().tried() > 0) { // until then, the caller's message stands
      String failed = tally.isBroken(notes.scope.worst()) ? ", guarantee violated" : "";
      notes.progress(where(runs) + tally.worst().distinct() + " states" + failed);
    }
    CrashableRun run;

    try {
      run = runs.next();
    } catch (SmallDiskException e) {
      throw e;
    } catch (LogFailedException e) {
      tally.add(runs, e);
      if (tally.hasFailedFast() || ++failedRuns == MAX_FAILED_RUNS) {
        tally.loop().stop(KINDS_LEFT_OUT);
      } else if (failedRuns == 1) {
        runs.repeatKind();
      }
      return false;
    }
    failedRuns = 0;
    examine(runs, run, notes);
    if (run.reachedTheDevice()) {
      tally.beginRun();
      run.coverage().ifPresent(tally::cover);
      tally.check(
          run,
          StateSelection.these(run.trace(), run.suspicious()),
          () -> run.isLarge() && tally.hasLost());
      tally.checkWithFua(run);
      sample.on(run);
      failures.warnOf(run);
    } else {
      tally.checkUncounted(run);
    }
    if (tally.endRun()) {
      runs.repeatKind();
      notes.begin("  repeating a run of " + runs.log().variant() + ", because it was delayed");
    }
    return run.reachedTheDevice();
  }

  private void run(Runs runs, CrashNotes notes, List<Task> parts)
      throws IOException, InterruptedException {

    tally = new PowerTally(harness, failures, random, runs.log(), notes);
    Optional<Confirmation> confirmation = runs.program().map(it -> it.rehearsed().confirmation());
    confirmation.ifPresent(Confirmation::forgetFailures);
    Set<CrashClass> classes = tally.rows().keySet();
    if (!classes.contains(CrashClass.POWER)) {
      runs.keepPower();
    }
    if (runs.forcesSyncs()) {
      classes.forEach(each -> tally.of(each).noteForcedSyncs());
    }
    gap =
        runs.program()
            .filter(_ -> notes.isFirstRound())
            .map(_ ->
                new Gap(
                    "the test ended before the program was crashed between its system calls",
                    "repeat it"));
    try {
      for (Task part : parts) {
        part.run();
      }
    } catch (SmallDiskException e) {
      tally.loop().stop(e.gap());
    } catch (DataOutsideException e) { // not even a failure of its check would mean anything
      tally.loop().stop(e.gap());
    } catch (LogFailedException e) {
      tally.add(runs, e);
      tally.loop().stop(KINDS_LEFT_OUT);
    } finally { // an interrupted run keeps its findings
      classes.forEach(each -> notes.add(tally.row(runs.log(), each).lacking(gap)));
      failures.kept().forEach(notes::add);
      failures.warnings().forEach(notes::warn);
      confirmation.flatMap(Confirmation::warning).ifPresent(notes::warn);
      harness
          .lanes()
          .takeLeakedFile()
          .ifPresent(file ->
              notes.warnOnce(
                  "%s keeps a file open after close(), which slows the test"
                      .formatted(runs.log().variant()),
                  file));
    }
  }
}
