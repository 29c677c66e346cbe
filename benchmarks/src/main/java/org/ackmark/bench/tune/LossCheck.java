package org.ackmark.bench.tune;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.simulated.SimulatedLab;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.answer.CrashEvidence;
import org.ackmark.results.crash.CrashArchive;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.crash.LogInRun;
import org.ackmark.results.crash.Losses;

/**
 * Checks that log configurations meet their durability guarantees. For each configuration, it uses
 * the latest saved crash test result, or simulates crashes if there is no such result. Not
 * thread-safe.
 */
final class LossCheck {
  /** The time for simulating each setting that no earlier run has crashed. */
  static final long SIMULATED_NS = 4_000_000_000L;

  private static final String FAILED = "failed";

  private final Recording recording;
  private Losses known = Losses.unknown();

  LossCheck(Recording recording) {
    this.recording = recording;
  }

  /** Returns the known losses of the checked settings, by their labels. */
  Losses known() {
    return known;
  }

  /** Returns the settings that break their guarantee, each with what it lost. Blocks meanwhile. */
  Map<Candidate, String> broken(List<Candidate> candidates, CrashClass crash)
      throws IOException, InterruptedException {
    String fileSystem = recording.environment().targets().getFirst().fileSystem();
    List<LogInRun> logs =
        candidates.stream()
            .map(each ->
                new LogInRun(each.log().name(), each.log().crashedLog().orElseThrow(), fileSystem))
            .toList();
    CrashArchive archive = CrashArchive.under(List.of(Checkout.runs(), Checkout.recorded()));
    List<CrashResult> results = new ArrayList<>(archive.of(logs));
    Losses recorded = new Losses(results);
    Set<CrashedLog> seen = new HashSet<>();
    List<Candidate> unknown =
        candidates.stream()
            .filter(each -> !each.isForeign()) // these open their files themselves
            .filter(each -> recorded.broken(each.log().name()).isEmpty())
            .filter(each -> !CrashEvidence.exists(recorded, each.log().name(), crash))
            .filter(each ->
                seen.add(
                    each.log().crashedLog().orElseThrow())) // a delay does not change what is lost
            .toList();
    if (!unknown.isEmpty()) {
      results.addAll(0, new CrashArchive(List.of(simulated(unknown)), List.of()).of(logs));
    }
    CrashResult.write(recording.results(), results); // so that the run can be read without others
    known = new Losses(results);
    Map<Candidate, String> broken = new HashMap<>();
    candidates.forEach(
        each -> known.broken(each.log().name()).ifPresent(row -> broken.put(each, row.reason())));
    return broken;
  }

  private CrashResult simulated(List<Candidate> candidates)
      throws IOException, InterruptedException {
    Path failed = recording.results().file(FAILED);
    CrashNotes findings =
        new CrashNotes(recording.console()::overwrite, recording.console()::overwrite);
    new SimulatedLab(recording.run().seed(), new StateBudget(Long.MAX_VALUE, SIMULATED_NS), failed)
        .run(candidates.stream().map(each -> TestedLog.of(each.options())).toList(), findings);
    recording.throwIfStopped();
    return findings.result(recording.run(), recording.environment().kernel(), Instant.now());
  }
}
