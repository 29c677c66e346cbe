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
import org.ackmark.bench.crash.lab.CrashSubject;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.process.Folders;

/**
 * Runs logs on a real file system, on a device that loses unflushed data, and recovers the states
 * after crashes of the kernel and losses of power. Needs what {@link
 * org.ackmark.bench.machine.device.LabRequirements} lists.
 *
 * @param seed seed for the records and the selection of states; threads may run in another order
 * @param effort effort for each log
 * @param folder the lab's own folder, which it creates and deletes
 * @param failed folder for states in which a log broke its guarantee; need not exist
 */
public record PowerLab(
    long seed, StateBudget effort, FileSystemLike likeness, Path folder, Path failed)
    implements Lab<TestedLog> {
  /** From this many states for each log, failing devices are tested too, which takes a minute. */
  private static final long THOROUGH_STATES = 1000;

  @Override
  public void run(List<TestedLog> subjects, CrashNotes notebook)
      throws IOException, InterruptedException {
    test(
        notebook,
        (rig, random) -> {
          for (TestedLog subject : subjects) {
            SplittableRandom own = random.split();
            new PowerTrial(rig, new SmallestFailures(failed), own)
                .run(new LogRuns(KillLab.small(subject), rig, own), effort, notebook);
          }
          if (effort.states() >= THOROUGH_STATES) {
            SmallestFailures culprits = new SmallestFailures(failed.resolve("defects"));
            new Defects(rig, culprits, random.split()).run(subjects, notebook);
          }
        });
  }

  /** Returns a lab that tests drivers in the same way, on the same file system. */
  public Lab<Driver> ofDrivers() {
    return (drivers, notebook) -> {
      List<DriverRuns> prepared = new ArrayList<>();
      test(
          notebook,
          (rig, random) -> { // a driver that fails does so before the controls take their time
            for (Driver driver : drivers) {
              prepared.add(DriverRuns.of(driver, rig));
            }
          },
          (rig, random) -> {
            for (DriverRuns runs : prepared) {
              new PowerTrial(rig, new SmallestFailures(failed), random.split())
                  .run(runs, effort, notebook);
            }
          });
    };
  }

  /** Decides which subject is run next. For one thread. */
  public interface Schedule {
    /** Returns the subject of the next run; empty to end. The rows of the last one are complete. */
    Optional<CrashSubject> next();

    /** Returns whether to look for the smallest failures of a subject, which may take minutes. */
    boolean needsFailures(CrashSubject subject);
  }

  private record Begun(PowerTrial.Runs runs, SmallestFailures failures) {}

  /**
   * Records one run after another, of subjects that may differ, and crashes each in some states.
   * Leaves out the controls if the notebook has some.
   *
   * @param states number of crash states of each run, if it has so many
   */
  public void run(Schedule schedule, int states, CrashNotes notebook)
      throws IOException, InterruptedException {
    Tests tests = (rig, random) -> run(schedule, states, notebook, rig, random);
    if (notebook.controls().isEmpty()) {
      test(notebook, tests);
    } else {
      open(tests);
    }
  }

  private void run(
      Schedule schedule, int states, CrashNotes notebook, PowerRig rig, SplittableRandom random)
      throws IOException, InterruptedException {
    Map<CrashSubject, Begun> all = new HashMap<>();
    Optional<CrashSubject> next = schedule.next();
    while (next.isPresent()) {
      CrashSubject subject = next.get();
      if (!all.containsKey(subject)) {
        int most = schedule.needsFailures(subject) ? 1 : 0;
        SmallestFailures failures = new SmallestFailures(failed, most);
        all.put(subject, new Begun(runs(subject, rig, random.split()), failures));
      }
      Begun begun = all.get(subject);
      new PowerTrial(rig, begun.failures, random.split()).runOnce(begun.runs, states, notebook);
      next = schedule.next();
    }
  }

  private static PowerTrial.Runs runs(CrashSubject subject, PowerRig rig, SplittableRandom random)
      throws IOException, InterruptedException {
    return switch (subject) {
      case Driver driver -> DriverRuns.of(driver, rig);
      case TestedLog log -> new LogRuns(KillLab.small(log), rig, random);
      default -> throw new IllegalArgumentException("subject=" + subject.label());
    };
  }

  private interface Tests {
    void run(PowerRig rig, SplittableRandom random) throws IOException, InterruptedException;
  }

  private void test(CrashNotes notebook, Tests tests) throws IOException, InterruptedException {
    test(notebook, (rig, random) -> {}, tests);
  }

  private void test(CrashNotes notebook, Tests beforeControls, Tests tests)
      throws IOException, InterruptedException {
    open((rig, random) -> {
      beforeControls.run(rig, random);
      SmallestFailures inControls = new SmallestFailures(failed.resolve("controls"));
      new ControlCrashes(rig, inControls, random.split()).run(notebook);
      tests.run(rig, random);
    });
  }

  private void open(Tests tests) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    SplittableRandom random = new SplittableRandom(seed);
    try (PowerRig rig = PowerRig.open(likeness, folder)) {
      tests.run(rig, random);
    } finally {
      Folders.delete(folder);
    }
  }
}
