package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.DelayedRuns;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.WakeUpDelay;
import org.ackmark.bench.machine.pause.CallGate;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.crash.FailingState;

/**
 * Tests whether a user's program survives process crashes. Repeatedly kills the program while it
 * writes to a real directory, and then checks the recovered data.
 *
 * @param folder the directory for the program's files, which this class creates and afterwards
 *     deletes
 * @param budget limits the number of kills and the test duration for each program
 */
public record DriverKills(Path folder, String fileSystem, long seed, StateBudget budget)
    implements Lab<Driver> {
  private static final int MAX_OPERATIONS = 200; // before a kill
  private static final long MAX_NS = 500_000_000; // from the first acknowledgement to the kill
  private static final int MAX_FAILURES = 3;
  private static final int GROWTH = 16; // a span grows by this part of itself

  @Override
  public void run(List<Driver> drivers, CrashNotes notes) throws IOException, InterruptedException {
    for (Driver driver : drivers) {
      CrashTally tally = new CrashTally();
      List<FailingState> failures = new ArrayList<>();
      DelayedRuns delayed = new DelayedRuns();
      try {
        kill(driver, tally, delayed, failures, notes);
      } finally { // an interrupted run keeps its findings
        DirectoryTrees.delete(folder);
        if (tally.tried() > 0) {
          notes.add(
              delayed.qualify(
                  CrashRow.of(driver.log(), CrashClass.KILL, fileSystem, tally.outcome(true))));
        }
        failures.forEach(notes::add);
      }
    }
  }

  /** Kills one run after another. Not thread-safe. */
  private interface Kills {
    StateVerdict next(SplittableRandom random) throws IOException, InterruptedException;
  }

  private void kill(
      Driver driver,
      CrashTally tally,
      DelayedRuns delayed,
      List<FailingState> failures,
      CrashNotes notes)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    DirectoryTrees.delete(folder);
    Kills kills = driver.commands() == null ? new OfKeys(driver) : new OfCommand(driver);
    long startNs = System.nanoTime();
    CrashedLog log = driver.log();
    boolean repeat;
    do {
      notes.progress("killed processes: " + tally.tried());
      StateVerdict verdict = kills.next(random);
      tally.addRun();
      tally.add(random.nextLong(), verdict);
      delayed.add(verdict, log, CrashClass.KILL);
      repeat = delayed.endRun(tally);
      if (verdict.breaks(log, CrashClass.KILL)) {
        failures.add(failing(driver, verdict));
      }
    } while ((repeat || !budget.spent(tally, startNs))
        && !delayed.hasGivenUp()
        && failures.size() < MAX_FAILURES);
  }

  private Driver.Prepared begin(Driver driver) throws IOException, InterruptedException {
    DirectoryTrees.delete(folder);
    return driver.prepare(Files.createDirectory(folder));
  }

  /** Continues each run with the files of the previous one, as long as they are intact. */
  private final class OfKeys implements Kills {
    private final Driver named;
    private Driver.Prepared files; // null if the next run needs new ones

    OfKeys(Driver named) {
      this.named = named;
    }

    @Override
    public StateVerdict next(SplittableRandom random) throws IOException, InterruptedException {
      files = files == null ? begin(named) : files;
      Driver driver = files.driver();
      OperationHistory history = new OperationHistory(files.held());
      RunLength length =
          new RunLength(random.nextInt(1, MAX_OPERATIONS), 0, random.nextLong(MAX_NS));
      Delays delays;
      try (WakeUpDelay late = new WakeUpDelay()) {
        driver.run(folder, history, length, CallGate.OPEN, () -> {});
        delays = late.delays();
      }
      long killedNs = System.nanoTime();
      CheckedContent content = new KeyProtocol(driver).check(folder);
      StateVerdict verdict = history.judge(content, killedNs, driver.promise());
      files = verdict.isIntact() ? new Driver.Prepared(driver, content.values()) : null;
      return delays.qualify(verdict, history.acknowledgements(), killedNs);
    }
  }

  /** Begins each run with new files, and kills it within the time that the command takes. */
  private final class OfCommand implements Kills {
    private final Driver driver;
    private long spanNs;

    OfCommand(Driver driver) throws IOException, InterruptedException {
      this.driver = driver;
      this.spanNs = driver.commands().cutAfterNs();
      driver.rehearse(action -> driver.preparedFor(action, folder));
    }

    @Override
    public StateVerdict next(SplittableRandom random) throws IOException, InterruptedException {
      OperationHistory history = new OperationHistory(begin(driver).held());
      long startNs = System.nanoTime();
      driver.run(
          folder, history, RunLength.ofCommand(random.nextLong(spanNs)), CallGate.OPEN, () -> {});
      // The span follows the command, and grows while it is too short to reach its end.
      long wantedNs =
          history.acknowledged() > 0
              ? history.acknowledgements().getFirst().atNs() - startNs
              : spanNs + spanNs / GROWTH;
      spanNs = Math.clamp(wantedNs, 1, driver.commands().cutAfterNs());
      return driver.judge(folder, history, System.nanoTime());
    }
  }

  private FailingState failing(Driver driver, StateVerdict verdict) {
    return new FailingState(
        driver.label(),
        CrashClass.KILL,
        fileSystem,
        verdict.found().detail(),
        verdict.found().lsn() + 1,
        "after %s acknowledged operations".formatted(verdict.ackedLsn()),
        null,
        null,
        driver.again(CrashClass.KILL));
  }
}
