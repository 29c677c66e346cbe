package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Tests process crashes by killing JVMs that write to logs. To save JVM start-up time, each JVM
 * writes to many logs, so that one kill crashes all of them. Each log runs on its own threads until
 * it reaches a point chosen for that log. The log then waits there until the JVM is killed. Not
 * thread-safe.
 *
 * @param folder the working directory, which the test creates and afterwards deletes
 * @param random generates the records, and chooses when and where each crash happens
 * @param budget limits the testing of all logs together. The time limit is extended if a log has
 *     been crashed too few times for a verdict
 * @param failed the directory in which the files of failed tests are saved; need not exist
 */
public record KillLab(
    Path folder, String fileSystem, SplittableRandom random, StateBudget budget, Path failed)
    implements Lab<TestedLog> {
  /** The number of concurrent victims: while one waits for the disk, the other uses the CPU. */
  private static final int GROUPS = 2;

  /**
   * The number of logs of each subject in a process. More would save time, but they always crash
   * together.
   */
  private static final int COPIES = 2;

  private static final int MAX_KILLS_FOR_A_VERDICT = 8 * CrashOutcome.MIN_STATES;

  @Override
  public void run(List<TestedLog> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    Failures failures = new Failures(failed);
    List<KillResults> kills =
        subjects.stream()
            .map(each ->
                new KillResults(
                    SmallLog.of(each),
                    notes.tally(each.log(), CrashClass.KILL, fileSystem),
                    notes.groups))
            .toList();
    long startNs = System.nanoTime();
    try {
      killAll(
          kills,
          failures,
          killed -> {
            notes.progress("killed processes: " + killed);
            return (killed >= budget.states() && !lackStates(kills, killed))
                || kills.stream().allMatch(each -> budget.spent(each.tally(), startNs));
          });
      for (KillResults each : kills) {
        if (budget.allowsAVerdict() && each.obstacle().isEmpty()) {
          notes.restarts.test(
              each.subject(), folder, failed, fileSystem, Map.of(CrashClass.KILL, each.tally()));
        }
      }
    } finally { // an interrupted run keeps its findings
      for (int i = 0; i < kills.size(); i++) {
        notes.add(row(subjects.get(i), kills.get(i)));
      }
      failures.kept().forEach(notes::add);
    }
  }

  /** Two kills may leave the same state, so a verdict can need more kills than states. */
  private boolean lackStates(List<KillResults> kills, long killed) {
    return budget.allowsAVerdict()
        && killed < MAX_KILLS_FOR_A_VERDICT
        && kills.stream().anyMatch(each -> each.tally().tried() > 0 && !each.tally().isTelling());
  }

  private CrashRow row(TestedLog subject, KillResults kills) {
    return kills.tally().tried() == 0
        ? CrashRow.skipped(
            subject.log(),
            CrashClass.KILL,
            fileSystem,
            kills
                .obstacle()
                .orElse(
                    new Gap("the run was stopped before this log was tested", "repeat the test")))
        : kills.tally().row(subject.log(), CrashClass.KILL, fileSystem).lacking(kills.obstacle());
  }

  /**
   * Kills logs repeatedly until {@code enough} returns true. If interrupted, returns soon. Leaves
   * no processes and no files.
   *
   * @param kills receives the results, for logs from {@link SmallLog}
   * @param enough called by several threads after each kill, with the number of crashes of each
   *     subject
   * @throws IOException if a log failed without a crash
   */
  void killAll(List<KillResults> kills, Failures failures, LongPredicate enough)
      throws IOException, InterruptedException {
    List<TestedLog> subjects = kills.stream().map(KillResults::subject).toList();
    Files.createDirectory(folder);
    try {
      List<String> flags = ClassLoadingRun.of(subjects, folder);
      List<KilledLogs> groups = new ArrayList<>();
      for (int i = 0; i < GROUPS; i++) {
        groups.add(group(i, kills, failures, flags));
      }
      work(groups, kills, enough);
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private KilledLogs group(
      int number, List<KillResults> kills, Failures failures, List<String> flags) {
    List<KilledLog> logs = new ArrayList<>();
    for (int copy = 0; copy < COPIES; copy++) {
      for (KillResults each : kills) {
        Path place = folder.resolve("%s-%s".formatted(number, logs.size()));
        logs.add(new KilledLog(each, place, fileSystem, failures, random.split()));
      }
    }
    return new KilledLogs(logs, folder.resolve("errors-" + number), flags, random.split());
  }

  private static void work(List<KilledLogs> groups, List<KillResults> kills, LongPredicate enough)
      throws IOException, InterruptedException {
    AtomicLong crashes = new AtomicLong();
    Tasks.forEach(
        groups.size(),
        groups,
        group -> {
          do {
            group.runAndKill();
            kills.forEach(each -> each.tally().addRun()); // logs in one process count once
          } while (!enough.test(crashes.addAndGet(COPIES)));
          group.recoverLastCrashes();
        });
  }

  /**
   * Runs a victim that is not killed. It exercises the code that victims use, then exits and stores
   * the loaded classes in an archive (JEP 350), which halves the start-up time of later victims.
   */
  private static final class ClassLoadingRun {
    private static final long TIMEOUT_S = 60;
    private static final int ENOUGH = 200; // acknowledgements; enough for some rolls and snapshots

    private ClassLoadingRun() {}

    /**
     * Returns the JVM arguments that make later victims start faster; none if the class path has
     * directories.
     */
    static List<String> of(List<TestedLog> subjects, Path folder)
        throws IOException, InterruptedException {
      if (!isOfJars()) {
        return List.of();
      }
      Path archive = folder.resolve("classes.jsa");
      List<String> flags = List.of("-XX:ArchiveClassesAtExit=" + archive);
      try (VictimProcess victim = VictimProcess.start(folder.resolve("errors.txt"), flags)) {
        List<Part> parts = new ArrayList<>();
        for (TestedLog subject : subjects) {
          Path directory = Files.createDirectory(folder.resolve("rehearsal-" + parts.size()));
          parts.add(new Part());
          victim.serve(
              new VictimTask(
                  directory.toString(),
                  subject,
                  subject.isOurs()
                      ? new RecordScript(0, Long.BYTES)
                      : RecordScript.ofNumbered(
                          0, NumberedRecord.MIN_BYTES, NumberedRecord.MIN_BYTES),
                  new BenchmarkLoad.Writers(null, 4, 0, 2 * ENOUGH),
                  ENOUGH / 4,
                  null,
                  false,
                  false),
              parts.getLast());
        }
        for (Part part : parts) {
          part.done.await(TIMEOUT_S, TimeUnit.SECONDS);
        }
        victim.end();
      }
      return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of();
    }

    private static boolean isOfJars() {
      return JavaCommand.classPath().stream().noneMatch(Files::isDirectory);
    }

    private static final class Part implements VictimListener {
      final CountDownLatch done = new CountDownLatch(ENOUGH);

      @Override
      public void found(RecoveryFinding found) {}

      @Override
      public void acknowledged(Commit commit) {
        done.countDown();
      }

      @Override
      public void failed(String why) {}
    }
  }
}
