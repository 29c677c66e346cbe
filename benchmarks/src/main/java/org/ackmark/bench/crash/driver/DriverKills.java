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
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.process.Folders;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.FailingState;

/**
 * Kills drivers in a real directory. Each run continues with the files of the previous one.
 *
 * @param folder folder for the files, which is created and finally deleted
 * @param budget budget for each driver
 */
public record DriverKills(Path folder, String fileSystem, long seed, StateBudget budget)
    implements Lab<Driver> {
  private static final int MAX_OPERATIONS = 200; // before a kill
  private static final long MAX_NS = 500_000_000; // from the first acknowledgement to the kill
  private static final int MAX_FAILURES = 3;

  @Override
  public void run(List<Driver> drivers, CrashNotes notes) throws IOException, InterruptedException {
    for (Driver driver : drivers) {
      CrashTally tally = new CrashTally();
      List<FailingState> failures = new ArrayList<>();
      try {
        kill(driver, tally, failures, notes);
      } finally { // an interrupted run keeps its findings
        Folders.delete(folder);
        if (tally.tried() > 0) {
          notes.add(CrashRow.of(driver.log(), CrashClass.KILL, fileSystem, tally.outcome(true)));
        }
        failures.forEach(notes::add);
      }
    }
  }

  private void kill(Driver driver, CrashTally tally, List<FailingState> failures, CrashNotes notes)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    long startNs = System.nanoTime();
    Map<String, String> held = begin(driver);
    do {
      notes.progress("killed processes: " + tally.tried());
      OperationHistory history = new OperationHistory(held);
      RunLength length =
          new RunLength(random.nextInt(1, MAX_OPERATIONS), 0, random.nextLong(MAX_NS));
      driver.run(folder, history, length, () -> {});
      long killedNs = System.nanoTime();
      CheckedContent content = driver.check(folder);
      StateVerdict verdict = history.judge(content, killedNs, driver.promise().ordered());
      tally.addRun();
      tally.add(random.nextLong(), verdict);
      held = content.values();
      if (!verdict.isIntact()) {
        failures.add(failing(driver, verdict));
        held = begin(driver);
      }
    } while (!budget.spent(tally, startNs) && failures.size() < MAX_FAILURES);
  }

  private Map<String, String> begin(Driver driver) throws IOException, InterruptedException {
    Folders.delete(folder);
    return driver.prepare(Files.createDirectory(folder));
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
