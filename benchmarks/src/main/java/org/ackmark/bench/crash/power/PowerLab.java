package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.process.DirectoryTrees;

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
    implements Lab<TestedLog> {
  /** From this many states for each log, failing devices are tested too, which takes a minute. */
  private static final long THOROUGH_STATES = 1000;

  @Override
  public void run(List<TestedLog> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    test(
        notes,
        (harness, random) -> {
          for (TestedLog subject : subjects) {
            SplittableRandom own = random.split();
            new PowerTrial(harness, new SmallestFailures(failed), own)
                .run(new LogRuns(KillLab.small(subject), harness, own), budget, notes);
          }
          if (budget.states() >= THOROUGH_STATES) {
            SmallestFailures failures = new SmallestFailures(failed.resolve("defects"));
            new DeviceErrorTrials(harness, failures, random.split()).run(subjects, notes);
          }
        });
  }

  /** Returns a lab that tests drivers in the same way, on the same file system. */
  public Lab<Driver> ofDrivers() {
    return (drivers, notes) -> {
      List<DriverRuns> prepared = new ArrayList<>();
      test(
          notes,
          (harness, random) -> { // a faulty driver fails before the slow controls run
            for (Driver driver : drivers) {
              prepared.add(DriverRuns.of(driver, harness));
            }
          },
          (harness, random) -> {
            for (DriverRuns runs : prepared) {
              new PowerTrial(harness, new SmallestFailures(failed), random.split())
                  .run(runs, budget, notes);
            }
          });
    };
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

  private record Begun(PowerTrial.Runs runs, SmallestFailures failures) {}

  /**
   * Records runs of the subjects that the schedule chooses, and crashes each in some states. Skips
   * the controls if the notes already have some.
   *
   * @param states number of crash states of each run, if it has that many
   */
  public void run(Schedule schedule, int states, CrashNotes notes)
      throws IOException, InterruptedException {
    Tests tests = (harness, random) -> run(schedule, states, notes, harness, random);
    if (notes.controls().isEmpty()) {
      test(notes, tests);
    } else {
      open(tests);
    }
  }

  private void run(
      Schedule schedule,
      int states,
      CrashNotes notes,
      PowerHarness harness,
      SplittableRandom random)
      throws IOException, InterruptedException {
    Map<Lab.Subject, Begun> all = new HashMap<>();
    Optional<Lab.Subject> next = schedule.next();
    while (next.isPresent()) {
      Lab.Subject subject = next.get();
      if (!all.containsKey(subject)) {
        int max = schedule.needsFailures(subject) ? 1 : 0;
        SmallestFailures failures = new SmallestFailures(failed, max);
        all.put(subject, new Begun(runs(subject, harness, random.split()), failures));
      }
      Begun begun = all.get(subject);
      new PowerTrial(harness, begun.failures, random.split())
          .runOnce(begun.runs, states, schedule.needsSteps(), notes);
      next = schedule.next();
    }
  }

  static FaultedRuns runs(Lab.Subject subject, PowerHarness harness, SplittableRandom random)
      throws IOException, InterruptedException {
    return switch (subject) {
      case Driver driver -> DriverRuns.of(driver, harness);
      case TestedLog log -> new LogRuns(KillLab.small(log), harness, random);
      default -> throw new IllegalArgumentException("subject=" + subject.label());
    };
  }

  interface Tests {
    void run(PowerHarness harness, SplittableRandom random)
        throws IOException, InterruptedException;
  }

  private void test(CrashNotes notes, Tests tests) throws IOException, InterruptedException {
    test(notes, (harness, random) -> {}, tests);
  }

  private void test(CrashNotes notes, Tests beforeControls, Tests tests)
      throws IOException, InterruptedException {
    open((harness, random) -> {
      beforeControls.run(harness, random);
      new ControlCrashes(harness, random.split()).run(notes);
      tests.run(harness, random);
    });
  }

  void open(Tests tests) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    SplittableRandom random = new SplittableRandom(seed);
    try (PowerHarness harness = PowerHarness.open(spec, folder)) {
      tests.run(harness, random);
    } finally {
      DirectoryTrees.delete(folder);
    }
  }
}
