package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.results.Quantities;
import org.ackmark.results.verdict.Gap;

/**
 * Crashes a driver between its steps, in one run for each kind of {@link Writeback}.
 *
 * @param maxCommits the most journal commits in the run of a command
 */
record CrashesBetweenSteps(DriverRuns runs, PowerTally tally, long maxCommits) {
  /** This many states take about two minutes, and their recording some 200 MiB. */
  static final long MAX_COMMITS = 5_000;

  /** A signal may fail a paused call, but hardly in every run. */
  private static final int ATTEMPTS = 3;

  private static final int MAX_OLDER_OF_COMMAND = 8;

  /**
   * Blocks until all states are checked, or one has failed, or the time is over.
   *
   * @return why states were left out; empty if none was
   */
  Optional<Gap> run(BooleanSupplier overdue) throws IOException, InterruptedException {
    RehearsedDriver driver = runs.rehearsed();
    Optional<Gap> obstacle = RehearsedDriver.obstacle();
    if (obstacle.isPresent()) {
      return obstacle;
    }
    AtomicReference<Writeback.Journal> journal = new AtomicReference<>();
    Optional<Gap> first =
        crash(
            () ->
                journal.updateAndGet(
                    _ -> new Writeback.Journal(driver.sample(), driver.ends() ? maxCommits : 0)),
            overdue);
    Optional<Gap> gap = first.isPresent() ? first : writeBack(journal.get().maxOlder(), overdue);
    long required = journal.get().required();
    return driver
        .unfinished()
        .or(() -> gap)
        .or(() ->
            Gap.unless(
                !driver.ends() || required <= maxCommits,
                "the command makes %s file calls, and was crashed after only some"
                    .formatted(Quantities.number(required)),
                "use --states %s, or let it do less".formatted(required)));
  }

  private Optional<Gap> writeBack(int maxOlder, BooleanSupplier overdue)
      throws IOException, InterruptedException {
    RehearsedDriver driver = runs.rehearsed();
    List<Supplier<Writeback>> kinds = new ArrayList<>();
    kinds.add(() -> new Writeback.AllFiles(driver.sample()));
    IntStream.rangeClosed(1, maxOlder)
        .filter(older -> older <= (driver.ends() ? MAX_OLDER_OF_COMMAND : 1) || older == maxOlder)
        .forEach(older ->
            kinds.add(() -> new Writeback.NewestFile(driver.sample(), older, new UnsyncedFiles())));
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
    SteppedRun run = SteppedRun.record(runs, kind.get());
    for (int attempt = 1; attempt < ATTEMPTS && run.gap().isPresent(); attempt++) {
      run = SteppedRun.record(runs, kind.get());
    }
    if (run.gap().isPresent()) {
      return run.gap();
    }
    tally.check(run, overdue);
    return Optional.of(StateBudget.OUT_OF_TIME).filter(_ -> overdue.getAsBoolean());
  }
}
