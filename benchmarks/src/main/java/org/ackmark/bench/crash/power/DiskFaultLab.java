package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.killed.VictimRunner;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;

/**
 * Tests logs and programs on a real file system that fills up, or whose device fails or stalls.
 * After the fault is cleared, the log or program must recover all data that its durability
 * guarantee covers. Has the same system requirements as {@link PowerLab}.
 *
 * @param fault the kind of disk fault; {@link CrashClass#isFault} must be true
 * @param budget limits the number of faults and the test duration for each log or program
 * @param folder the working directory, which the test creates and afterwards deletes
 * @param failed the directory in which the disk contents of failed tests are saved; need not exist
 */
public record DiskFaultLab(
    CrashClass fault, long seed, StateBudget budget, FileSystemLike spec, Path folder, Path failed)
    implements Lab<Lab.Subject> {
  /** A stall outlasts the time that a subject may lose by this much. */
  private static final long STALL_NS = 3_000_000_000L;

  @Override
  public void run(List<Subject> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    order(notes)
        .inTurn(
            subjects,
            budget,
            unlessItFails(
                notes,
                (subject, harness, random) -> {
                  DiskFaultTrial trial = trial(subject, harness, random);
                  return () -> run(subject, trial, notes);
                }));
  }

  private void run(Subject subject, DiskFaultTrial trial, CrashNotes notes)
      throws IOException, InterruptedException {
    String where = subject.label() + " on " + spec.type().text();
    CrashTally tally = notes.tally(subject.log(), fault, spec.type().text());
    if (notes.isFirstRound()) {
      trial.planSteps();
      trial.limit().ifPresent(notes::warn);
    }
    try {
      trial.run(
          tally,
          () -> {
            notes.progress(where + ": " + tally.distinct() + " states");
            return trial.hasSpent(budget, tally);
          },
          new FaultFailures(failed, fault, notes));
    } finally { // an interrupted run keeps its findings
      notes.add(trial.row(tally));
    }
    Optional<String> uncounted = trial.uncounted();
    if (trial.mayHaveMissedALoss()) {
      notes.warn(
          "%s, %s: data loss may have gone undetected because %s"
              .formatted(where, fault.label(), uncounted.orElseThrow()));
    } else {
      uncounted.ifPresent(why -> notes.begin("  runs excluded for " + where + ": " + why));
    }
  }

  /**
   * Adds a row of one run for each subject that the schedule chooses; a skipped one if its runs do
   * not count. Skips the control if the notes already have one.
   */
  public void run(PowerLab.Schedule schedule, CrashNotes notes)
      throws IOException, InterruptedException {
    order(notes)
        .asScheduled(
            schedule,
            unlessItFails(
                notes,
                (subject, harness, random) -> {
                  DiskFaultTrial.Listener failures =
                      schedule.needsFailures(subject)
                          ? new FaultFailures(failed, fault, notes)
                          : (_, _) -> {};
                  DiskFaultTrial trial = trial(subject, harness, random);
                  return () -> {
                    CrashTally tally = new CrashTally();
                    trial.run(tally, () -> tally.tried() > 0, failures);
                    notes.add(trial.row(tally));
                  };
                }));
  }

  /** Replaces the trial of a log that fails in its first run, which has no fault, with its row. */
  private TrialOrder.Trials unlessItFails(CrashNotes notes, TrialOrder.Trials trials) {
    String fileSystem = spec.type().text();
    return (subject, harness, random) -> {
      try {
        return trials.prepare(subject, harness, random);
      } catch (SmallDiskException e) {
        return () -> notes.add(CrashRow.skipped(subject.log(), fault, fileSystem, e.gap()));
      } catch (DataOutsideException e) {
        return () -> notes.add(CrashRow.skipped(subject.log(), fault, fileSystem, e.gap()));
      } catch (VictimRunner.LogFailedException e) {
        return () -> {
          CrashTally tally = notes.tally(subject.log(), fault, fileSystem);
          tally.addRun();
          tally.add(random.nextLong(), new StateVerdict(e.found(), 0));
          notes.add(CrashRow.of(subject.log(), fault, fileSystem, tally.outcome(true)));
          notes.add(SmallestFailures.beforeAnyCrash(fault, harness.testedFs(), e));
        };
      }
    };
  }

  private DiskFaultTrial trial(Subject subject, PowerHarness harness, SplittableRandom random)
      throws IOException, InterruptedException {
    FaultedRuns runs = PowerLab.runs(subject, harness, random.split());
    long stallNs = STALL_NS + Objects.requireNonNullElse(runs.log().statedWindowNs(), 0L);
    return new DiskFaultTrial(harness, runs, fault, runs.moments(stallNs), random);
  }

  private TrialOrder order(CrashNotes notes) {
    TrialOrder.Tests control =
        (harness, random) -> {
          notes.progress("control experiment on " + spec.type().text());
          notes.add(FaultControl.run(harness, fault, STALL_NS, random));
        };
    return new TrialOrder(seed, spec.withoutReservedBlocks(), folder, control, notes);
  }
}
