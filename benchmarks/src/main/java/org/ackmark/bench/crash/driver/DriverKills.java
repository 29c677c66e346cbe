package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.process.Folders;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.FailingState;

/**
 * Kills drivers in a real directory. Each run continues with what the one before has left.
 *
 * @param folder folder for the files, which is created and finally deleted
 * @param effort effort for each driver
 */
public record DriverKills(Path folder, String fileSystem, long seed, StateBudget effort)
    implements Lab<Driver> {
  private static final int MAX_OPERATIONS = 200; // before a kill
  private static final long LONGEST_NS = 500_000_000; // until the kill, from the first one
  private static final int MAX_FAILURES = 3;

  @Override
  public void run(List<Driver> drivers, CrashNotes notebook)
      throws IOException, InterruptedException {
    for (Driver driver : drivers) {
      CrashTally tally = new CrashTally();
      List<FailingState> failures = new ArrayList<>();
      try {
        kill(driver, tally, failures, notebook);
      } finally { // an interrupted run keeps its findings
        Folders.delete(folder);
        if (tally.tried() > 0) {
          notebook.add(CrashRow.of(driver.log(), CrashClass.KILL, fileSystem, tally.outcome(true)));
        }
        failures.forEach(notebook::add);
      }
    }
  }

  private void kill(
      Driver driver, CrashTally tally, List<FailingState> failures, CrashNotes notebook)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    long startNs = System.nanoTime();
    Map<String, String> held = begin(driver);
    do {
      notebook.progress("killed processes: " + tally.tried());
      OperationHistory history = new OperationHistory(held);
      RunLength length =
          new RunLength(random.nextInt(1, MAX_OPERATIONS), 0, random.nextLong(LONGEST_NS));
      driver.run(folder, history, length, () -> {});
      long killedNs = System.nanoTime();
      CheckedContent content = driver.check(folder);
      Judgement judged = history.judge(content, killedNs, driver.promise().ordered());
      tally.addRun();
      tally.add(random.nextLong(), history.acknowledged(), judged.found(), judged.loss());
      held = content.values();
      if (!judged.found().sound() || judged.loss().records() > 0) {
        failures.add(failing(driver, judged, history));
        held = begin(driver);
      }
    } while (!effort.spent(tally, startNs) && failures.size() < MAX_FAILURES);
  }

  private Map<String, String> begin(Driver driver) throws IOException, InterruptedException {
    Folders.delete(folder);
    return driver.prepare(Files.createDirectory(folder));
  }

  private FailingState failing(Driver driver, Judgement judged, OperationHistory history) {
    return new FailingState(
        driver.label(),
        CrashClass.KILL,
        fileSystem,
        judged.found().detail(),
        judged.found().lsn() + 1,
        "after %s acknowledged operations".formatted(history.acknowledged()),
        null,
        null,
        driver.again(CrashClass.KILL));
  }
}
