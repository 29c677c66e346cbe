package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tasks.Task;

/**
 * Runs the controls and the trials of a lab on one real file system.
 *
 * @param folder the working directory, which is created and afterwards deleted
 */
record TrialOrder(long seed, FileSystemLike spec, Path folder, Tests controls, CrashNotes notes) {
  interface Tests {
    void run(PowerHarness harness, SplittableRandom random)
        throws IOException, InterruptedException;
  }

  /** Prepares the trial of a subject, which adds its rows whenever it is run. */
  interface Trials {
    Task prepare(Lab.Subject subject, PowerHarness harness, SplittableRandom random)
        throws IOException, InterruptedException;
  }

  /** Runs the trial of each subject once, until the time is up. */
  void inTurn(List<Lab.Subject> subjects, StateBudget budget, Trials trials)
      throws IOException, InterruptedException {
    open((harness, random) -> {
      Deque<Task> prepared = new ArrayDeque<>();
      for (Lab.Subject subject : subjects) { // a faulty driver fails before the slow controls run
        prepared.add(trials.prepare(subject, harness, random.split()));
      }
      if (notes.isFirstRound()) {
        controls.run(harness, random.split());
      }
      for (int i = 0; i < subjects.size() && !budget.isTimeUp(); i++) {
        notes.progress(subjects.get(i).label() + " on " + spec.type().text());
        prepared.remove().run(); // a finished trial must not hold on to its recordings
      }
    });
  }

  /** Runs the trials that a schedule chooses. Skips the controls if the notes already have some. */
  void asScheduled(PowerLab.Schedule schedule, Trials trials)
      throws IOException, InterruptedException {
    open((harness, random) -> {
      if (notes.controls().isEmpty()) {
        controls.run(harness, random.split());
      }
      Map<Lab.Subject, Task> prepared = new HashMap<>();
      for (Optional<Lab.Subject> next = schedule.next(); next.isPresent(); next = schedule.next()) {
        if (!prepared.containsKey(next.get())) {
          prepared.put(next.get(), trials.prepare(next.get(), harness, random.split()));
        }
        prepared.get(next.get()).run();
      }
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
