package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Tests how logs recover from kernel crashes and power loss on a real file system, using a virtual
 * device that discards unflushed writes. See {@link
 * org.ackmark.bench.machine.device.LabRequirements} for the system requirements.
 *
 * @param seed determines the records and the choice of crashes, but not the thread scheduling
 * @param budget limits the number of crashes and the test duration for each log
 * @param spec the file system to create
 * @param folder the working directory, which the test creates and afterwards deletes
 * @param failed the directory in which the disk contents of failed tests are saved; need not exist
 */
public record PowerLab(long seed, StateBudget budget, FileSystemLike spec, Path folder, Path failed)
    implements Lab<Lab.Subject> {
  /** From this many states for each log, failing devices are tested too, which takes a minute. */
  private static final long THOROUGH_STATES = 1000;

  /** The same threshold for a fixed time, for all logs together. */
  private static final long THOROUGH_NS = 120_000_000_000L;

  @Override
  public void run(List<Subject> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    if (budget.clock() == StateBudget.Clock.STRICT
        && budget.timeNs() >= THOROUGH_NS / subjects.size()) {
      failDevices(subjects, notes); // first, because only a sample can stop on time
    }
    order(notes)
        .inTurn(
            subjects,
            budget,
            (subject, harness, random) -> {
              FaultedRuns runs = runs(subject, harness, random.split());
              return () ->
                  new PowerTrial(harness, new SmallestFailures(failed), random)
                      .run(runs, budget, notes);
            });
    if (budget.clock() != StateBudget.Clock.STRICT && budget.states() >= THOROUGH_STATES) {
      failDevices(subjects, notes);
    }
  }

  private void failDevices(List<Subject> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    List<TestedLog> logs =
        subjects.stream().filter(TestedLog.class::isInstance).map(TestedLog.class::cast).toList();
    if (!logs.isEmpty() && notes.scope.worst() == CrashClass.POWER) {
      SmallestFailures failures = new SmallestFailures(failed.resolve("defects"));
      order(notes)
          .open((harness, random) ->
              new DeviceErrorTrials(harness, failures, random, notes.groups).run(logs, notes));
    }
  }

  /** Decides which subject is run next. Not thread-safe. */
  public interface Schedule {
    /** Returns the subject of the next run; empty to end. The rows of the last one are complete. */
    Optional<Lab.Subject> next();

    /** Returns whether to look for the smallest failures of a subject, which may take minutes. */
    boolean needsFailures(Lab.Subject subject);

    /** Returns whether the newest subject must also be crashed between its system calls. */
    boolean needsSteps();
  }

  /**
   * Records runs of the subjects that the schedule chooses, and crashes each in some states. Skips
   * the controls if the notes already have some.
   *
   * @param states number of crash states of each run, if it has that many
   */
  public void run(Schedule schedule, int states, CrashNotes notes)
      throws IOException, InterruptedException {
    order(notes)
        .asScheduled(
            schedule,
            (subject, harness, random) -> {
              SmallestFailures failures =
                  new SmallestFailures(failed, schedule.needsFailures(subject) ? 1 : 0);
              FaultedRuns runs = runs(subject, harness, random.split());
              return () ->
                  new PowerTrial(harness, failures, random.split())
                      .runOnce(runs, states, schedule.needsSteps(), notes);
            });
  }

  static FaultedRuns runs(Lab.Subject subject, PowerHarness harness, SplittableRandom random)
      throws IOException, InterruptedException {
    return switch (subject) {
      case Driver driver -> DriverRuns.of(driver, harness);
      case TestedLog log -> new LogRuns(SmallLog.of(log), harness, random);
      default -> throw new IllegalArgumentException("subject=" + subject.label());
    };
  }

  private TrialOrder order(CrashNotes notes) {
    return new TrialOrder(
        seed,
        spec,
        folder,
        (harness, random) -> new ControlCrashes(harness, random).run(notes),
        notes);
  }
}
