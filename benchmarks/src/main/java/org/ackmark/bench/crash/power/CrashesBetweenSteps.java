package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Quantities;

/**
 * Crashes a subject between its steps, in one run for each kind of {@link Writeback}.
 *
 * @param maxCommits the most journal commits in the run of a command
 */
record CrashesBetweenSteps(ShortRuns runs, PowerTally tally, long maxCommits, long seed) {
  /** This many states take about two minutes, and their recording some 200 MiB. */
  static final long MAX_COMMITS = 5_000;

  // So many of the first files, and of the last, each have a run in which they are written back.
  private static final int FILES_OF_COMMAND = 8;
  private static final int FILES_IF_ENDLESS = 2;

  private static final int MAX_WITHIN_SYNCS = 60;

  /**
   * Blocks until all states are checked, or one has failed, or the time is over.
   *
   * @return why states were left out; empty if none was
   */
  Optional<Gap> run(BooleanSupplier overdue) throws IOException, InterruptedException {

    Optional<Gap> obstacle = RehearsedDriver.obstacle();
    if (obstacle.isPresent()) {
      return obstacle;
    }
    AtomicReference<Writeback.Journal> journal = new AtomicReference<>();
    Optional<Gap> first = crash(() -> journal.updateAndGet(_ -> journal()), overdue);
    Optional<Gap> gap = first.isPresent() ? first : writeBack(journal.get().overtaking(), overdue);
    if (runs.ends() && !tally.isSettled()) {
      withinSyncs(overdue);
    }
    long required = journal.get().required();
    return gap.or(() -> outOfTime(overdue))
        .or(() ->
            Gap.unless(
                !runs.ends() || required <= maxCommits,
                "the command makes %s file calls, and was crashed after only some"
                    .formatted(Quantities.number(required)),
                "use --states %s, or let it do less".formatted(required)));
  }

  /** Like {@link #run}, but only commits the journal. */
  Optional<Gap> afterCommits(BooleanSupplier overdue) throws IOException, InterruptedException {
    return crash(this::journal, overdue);
  }

  private Writeback.Journal journal() {
    return new Writeback.Journal(runs.sample(), runs.ends() ? maxCommits : 0);
  }

  /** A command makes each sync only once, so that a small sample may never interrupt it. */
  private void withinSyncs(BooleanSupplier overdue) throws IOException, InterruptedException {
    CrashableRun run = runs.alone();
    if (run.reachedTheDevice()) {
      Set<CrashState.Shape> partial =
          Set.of(
              CrashState.Shape.ONE_DROPPED,
              CrashState.Shape.TORN_BLOCKS,
              CrashState.Shape.TORN_SECTORS);
      tally.beginRun();
      tally.check(
          run,
          StateSelection.ofShapes(run.trace(), MAX_WITHIN_SYNCS, seed, partial),
          () -> tally.isBroken(CrashClass.POWER) || overdue.getAsBoolean());
      tally.endRun();
    }
  }

  private Optional<Gap> writeBack(List<Integer> files, BooleanSupplier overdue)
      throws IOException, InterruptedException {

    List<Supplier<Writeback>> kinds = new ArrayList<>();
    kinds.add(() -> new Writeback.AllFiles(runs.sample()));
    int some = runs.ends() ? FILES_OF_COMMAND : FILES_IF_ENDLESS;
    IntStream.range(0, files.size())
        .filter(i -> i < some || i >= files.size() - some)
        .map(files::get)
        .forEach(file ->
            kinds.add(() -> new Writeback.OneFile(runs.sample(), file, new UnsyncedFiles())));
    for (Supplier<Writeback> kind : kinds) {
      Optional<Gap> gap = tally.isSettled() ? Optional.empty() : crash(kind, overdue);
      if (gap.isPresent()) {
        return gap;
      }
    }
    return Optional.empty();
  }

  private Optional<Gap> crash(Supplier<Writeback> kind, BooleanSupplier overdue)
      throws IOException, InterruptedException {
    SteppedRun run = runs.stepped(kind.get());
    for (int attempt = 1; attempt < RehearsedDriver.ATTEMPTS && run.gap().isPresent(); attempt++) {
      run = runs.stepped(kind.get());
    }
    if (run.gap().isPresent()) {
      return run.gap();
    }
    tally.check(run, overdue);
    return outOfTime(overdue);
  }

  private static Optional<Gap> outOfTime(BooleanSupplier overdue) {
    return Optional.of(StateBudget.OUT_OF_TIME).filter(_ -> overdue.getAsBoolean());
  }
}
