package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.WakeUpDelay;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.FailingStateBuilder;
import org.ackmark.results.judge.verdict.Gap;
import org.apache.commons.io.function.IOSupplier;

/**
 * Tests whether a user's program survives process crashes. Repeatedly kills the program in a real
 * directory, at random times and between its system calls, and then checks the recovered data.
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
  private static final Duration COPY_TIMEOUT = Duration.ofMinutes(10);
  private static final int GROWTH = 16; // a span grows by this part of itself

  @Override
  public void run(List<Driver> drivers, CrashNotes notes) throws IOException, InterruptedException {
    for (Driver driver : drivers) {
      try {
        kill(driver, notes);
      } finally {
        DirectoryTrees.delete(folder);
      }
    }
  }

  /** Runs a driver in the directory, and kills it. */
  private interface Kill {
    void run(OperationHistory history) throws IOException, InterruptedException;
  }

  /** Provides the files for one run after another, and checks them. Not thread-safe. */
  private interface Kills {
    /** Makes a run, and returns the check of the files that it has left. */
    IOSupplier<StateVerdict> after(Kill kill) throws IOException, InterruptedException;

    Kill atRandom(SplittableRandom random);

    /** Makes the next run begin with the prepared files. */
    default void startOver() {}
  }

  private void kill(Driver driver, CrashNotes notes) throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    DirectoryTrees.delete(folder);
    RehearsedDriver rehearsed = driver.rehearse(action -> driver.preparedFor(action, folder));
    KillsBetweenSteps steps = new KillsBetweenSteps(rehearsed, folder);
    Kills kills = driver.commands() == null ? new OfKeys(driver) : new OfCommand(driver);
    CrashTally tally = notes.tally(driver.log(), CrashClass.KILL, fileSystem);
    List<FailingState> failures = new ArrayList<>();
    CrashLoop loop = new CrashLoop();
    BooleanSupplier hasStep = () -> notes.isFirstRound() && steps.hasNext();
    Optional<Gap> gap = Optional.of(StateBudget.INTERRUPTED);
    try {
      loop.run(
          () ->
              !loop.hasSpent(budget, tally)
                  || ((hasStep.getAsBoolean() || steps.awaitsRestart())
                      && failures.isEmpty()
                      && !budget.isTimeUp()),
          () -> {
            notes.progress("killed processes: " + tally.tried());
            // The first run is never paused, so that it reports the mistakes of a driver.
            boolean spent = loop.hasSpent(budget, tally);
            boolean stepped =
                hasStep.getAsBoolean()
                    && !steps.awaitsRestart()
                    && (tally.tried() % 2 == 1 || spent);
            String earlier =
                steps.awaitsRestart() ? "the run before was killed " + steps.position() : "";
            Kill kill = steps::next;
            if (stepped) {
              kills.startOver(); // so that every stepped run makes the same steps
            } else {
              kill =
                  explaining(
                      earlier,
                      spent && steps.awaitsRestart() ? briefly(driver) : kills.atRandom(random));
              steps.noteRestart();
            }
            Confirmation confirmation = rehearsed.confirmation();
            Optional<StateVerdict> confirmed = confirmed(kills.after(kill), confirmation);
            if (confirmed.isEmpty()) {
              loop.stop(confirmation.gap().orElseThrow());
              return;
            }
            StateVerdict verdict = confirmed.get();
            tally.addRun();
            tally.add(random.nextLong(), verdict);
            loop.note(verdict, driver.log(), CrashClass.KILL);
            loop.endRun(tally);
            if (verdict.breaks(driver.log(), CrashClass.KILL)) {
              boolean held = stepped && !steps.position().isEmpty();
              failures.add(
                  failing(driver, verdict, held ? "it was killed " + steps.position() : earlier));
            }
            if (failures.size() >= MAX_FAILURES) {
              loop.stop();
            }
          });
      gap =
          hasStep.getAsBoolean() && budget.isTimeUp()
              ? Optional.of(StateBudget.OUT_OF_TIME)
              : steps.gap();
    } finally { // an interrupted run keeps its findings
      if (tally.tried() > 0 || loop.isOver()) {
        notes.add(loop.row(driver.log(), CrashClass.KILL, fileSystem, tally).lacking(gap));
      }
      failures.forEach(notes::add);
      rehearsed.limit().ifPresent(notes::warn);
    }
  }

  /** Adds to the error of a run what left its files, if that is known. */
  private static Kill explaining(String earlier, Kill kill) {
    return history -> {
      try {
        kill.run(history);
      } catch (UsageException e) {
        throw earlier.isEmpty()
            ? e
            : new UsageException(earlier + ", and then " + e.getMessage(), e);
      }
    };
  }

  private Kill briefly(Driver driver) {
    RunLength length = new RunLength(2, 0, MAX_NS);
    return history -> driver.run(folder, history, length, CallGate.OPEN, () -> {});
  }

  /** Keeps a copy of the files for further checks, because a check may repair them. */
  private Optional<StateVerdict> confirmed(
      IOSupplier<StateVerdict> check, Confirmation confirmation) throws IOException {
    Path copy = folder.resolveSibling(folder.getFileName() + "-killed");
    try {
      boolean copied = copy(folder, copy);
      StateVerdict first = check.get();
      return confirmation.confirm(
          first,
          CrashClass.KILL,
          /* wasAlone= */ true,
          () -> copied && copy(copy, folder) ? check.get() : first);
    } finally {
      DirectoryTrees.delete(copy);
    }
  }

  /** Returns false if that fails, as for an unreadable file or a full disk. */
  private static boolean copy(Path from, Path to) throws IOException {
    DirectoryTrees.delete(to);
    try {
      Tool.of(List.of("cp", "-a", "--", from.toString(), to.toString()), COPY_TIMEOUT).runAsIo();
      return true;
    } catch (ToolException e) {
      return false;
    }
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
    public void startOver() {
      files = null;
    }

    @Override
    public IOSupplier<StateVerdict> after(Kill kill) throws IOException, InterruptedException {
      files = files == null ? begin(named) : files;
      Driver driver = files.driver();
      OperationHistory history = new OperationHistory(files.held());
      Delays delays;
      try (WakeUpDelay late = new WakeUpDelay()) {
        kill.run(history);
        delays = late.delays();
      }
      long killedNs = System.nanoTime();
      return () -> {
        CheckedContent content = new KeyProtocol(driver).check(folder);
        StateVerdict verdict = history.judge(content, killedNs, driver.promise());
        files = verdict.isIntact() ? new Driver.Prepared(driver, content.values()) : null;
        return delays.qualify(verdict, history.acknowledgements(), killedNs);
      };
    }

    @Override
    public Kill atRandom(SplittableRandom random) {
      RunLength length =
          new RunLength(random.nextInt(1, MAX_OPERATIONS), 0, random.nextLong(MAX_NS));
      return history -> named.run(folder, history, length, CallGate.OPEN, () -> {});
    }
  }

  /** Begins each run with new files, and kills it within the time that the command takes. */
  private final class OfCommand implements Kills {
    private final Driver driver;
    private long spanNs;

    OfCommand(Driver driver) {
      this.driver = driver;
      this.spanNs = driver.commands().cutAfterNs();
    }

    @Override
    public IOSupplier<StateVerdict> after(Kill kill) throws IOException, InterruptedException {
      OperationHistory history = new OperationHistory(begin(driver).held());
      kill.run(history);
      long killedNs = System.nanoTime();
      return () -> driver.judge(folder, history, killedNs);
    }

    @Override
    public Kill atRandom(SplittableRandom random) {
      RunLength length = RunLength.ofCommand(random.nextLong(spanNs));
      return history -> {
        long startNs = System.nanoTime();
        driver.run(folder, history, length, CallGate.OPEN, () -> {});
        // The span follows the command, and grows while it is too short to reach its end.
        long wantedNs =
            history.acknowledged() > 0
                ? history.acknowledgements().getFirst().atNs() - startNs
                : spanNs + spanNs / GROWTH;
        spanNs = Math.clamp(wantedNs, 1, driver.commands().cutAfterNs());
      };
    }
  }

  private FailingState failing(Driver driver, StateVerdict verdict, String position) {
    return FailingStateBuilder.builder()
        .variant(driver.label())
        .crashClass(CrashClass.KILL)
        .fileSystem(fileSystem)
        .found(verdict.found().detail() + (position.isEmpty() ? "" : "; " + position))
        .lsn(verdict.found().lsn() + 1)
        .position("after %s acknowledged operations".formatted(verdict.ackedLsn()))
        .replay(driver.again(CrashClass.KILL))
        .build();
  }
}
