package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.model.Quantities;

/**
 * Simulates power cuts for the log variants of a benchmark run, so that the report can show their
 * data loss as well as their performance. Not thread-safe.
 *
 * <p>A log is skipped if an earlier simulation already gave a conclusive result for it. Reports
 * show only the newest result, so repeating the simulation could hide a more thorough result or a
 * known durability violation.
 */
public record PowerCuts(Recording recording, Lab<TestedLog> lab) {
  /** The directory, in a run, of the states in which a log broke its guarantee. */
  public static final String FAILED = "failed";

  /**
   * Simulates each built-in log with this budget, and stores the results in the run. Blocks
   * meanwhile.
   *
   * @throws InterruptedException if the run was stopped; the results of completed logs are kept
   */
  public static void simulate(List<LogSpec> specs, StateBudget each, Recording recording)
      throws IOException, InterruptedException {
    List<TestedLog> logs =
        specs.stream().map(log -> TestedLog.of(log.options().orElseThrow())).toList();
    if (logs.isEmpty()) {
      return;
    }

    SimulatedLab lab =
        new SimulatedLab(recording.run().seed(), each, recording.results().file(FAILED));
    new PowerCuts(recording, lab).simulate(logs, KnownLosses.stored().archive());
  }

  public void simulate(List<TestedLog> logs, CrashArchive earlier)
      throws IOException, InterruptedException {
    CrashArchive known = earlier.with(KnownLosses.own(recording.results()));
    List<TestedLog> rest = new ArrayList<>();
    for (TestedLog log : logs) {
      if (!isSimulated(log, known) && rest.stream().noneMatch(it -> it.log().equals(log.log()))) {
        rest.add(log);
      }
    }
    if (rest.isEmpty()) {
      return;
    }
    RunConsole console = recording.console();
    console.progress("simulating power cuts for " + Quantities.count(rest.size(), "variant"));
    CrashNotes findings = new CrashNotes(console::overwrite, console::overwrite);
    try {
      lab.run(rest, findings);
      recording.throwIfStopped();
      findings.confirm();
    } finally {
      console.overwrite("");
      store(findings);
    }
  }

  private static boolean isSimulated(TestedLog log, CrashArchive known) {
    return known
        .of(List.of(new LogInRun(log.label(), log.log(), SimulatedLab.FILE_SYSTEM)))
        .stream()
        .flatMap(result -> result.rows().stream())
        .filter(row -> row.crashClass() == CrashClass.SIMULATED)
        .anyMatch(row -> row.broken() || row.outcome().isConclusive());
  }

  /** Leaves out the log that was interrupted, so that a resumed run gives it its whole time. */
  private void store(CrashNotes findings) {
    findings
        .confirmedResult(recording.run(), recording.environment().kernel(), Instant.now())
        .ifPresent(this::store);
  }

  private void store(CrashResult result) {
    KnownLosses.addOwn(recording.results(), result);
    result.rows().stream()
        .filter(row -> !row.hasVerdict())
        .findFirst()
        .ifPresent(row ->
            recording.console().notes().println("power cuts are inconclusive: " + row.reason()));
  }
}
