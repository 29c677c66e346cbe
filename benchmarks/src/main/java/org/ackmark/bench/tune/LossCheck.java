package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.crash.OwnLogTest;
import org.ackmark.bench.crash.lab.CrashScope;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.crash.simulated.ReplicaLab;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.CrashEvidence;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Groups;

/**
 * Checks that log configurations meet their durability guarantees. For each configuration, it uses
 * the latest saved crash test result, or simulates crashes if there is no such result. A store is
 * always crashed. Not thread-safe.
 */
final class LossCheck {
  /** The time for simulating each setting that no earlier run has crashed. */
  static final long SIMULATED_NS = 4_000_000_000L;

  private final Recording recording;
  private final TunePlan plan;
  private final Set<Candidate> attempted = new HashSet<>();
  private long thirdPartyNs;
  private CrashTests known = CrashTests.NONE;

  LossCheck(Recording recording, TunePlan plan) {
    this.recording = recording;
    this.plan = plan;
  }

  /** Returns the tests of the checked settings. */
  CrashTests known() {
    return known;
  }

  /** Returns the settings that break their guarantee, each with what it lost. Blocks meanwhile. */
  Map<Candidate, String> broken(List<Candidate> candidates, CrashClass crash)
      throws IOException, InterruptedException {
    List<LogSpec> logs = candidates.stream().map(Candidate::log).toList();
    // A third-party log opens its files itself, so it can't be simulated.
    List<LogSpec> builtIn = logs.stream().filter(log -> log.provider().isEmpty()).toList();
    // Only the crashes of a store test the limits of replicas, as for the table of a run.
    boolean limitsOfReplicas =
        candidates.stream()
            .anyMatch(
                it -> it.hasUnsyncedReplicas() && !it.promisedLoss(plan.requirement()).isNothing());
    known =
        plan.store() || limitsOfReplicas ? ofStores(logs, builtIn) : ofLogs(logs, builtIn, crash);
    Map<Candidate, String> broken = new HashMap<>();
    candidates.forEach(each -> known.broken(each).ifPresent(how -> broken.put(each, how)));
    Map<String, String> unsynced = CountedSyncs.violations(recording.observed());
    candidates.forEach(each -> broken.computeIfAbsent(each, _ -> unsynced.get(each.log().name())));
    return broken;
  }

  private CrashTests ofLogs(List<LogSpec> logs, List<LogSpec> builtIn, CrashClass crash)
      throws IOException, InterruptedException {

    List<LogSpec> unknown =
        Groups.by(untested(builtIn, crash), LogSpec::name).values().stream()
            .map(List::getFirst)
            .toList();
    PowerCuts.simulate(unknown, StateBudget.ofElapsedTime(SIMULATED_NS), recording);
    Losses all = recorded(logs);
    CrashResult.write(recording.results(), all.results()); // so that the run can be read alone
    return new CrashTests(all, null, this::load);
  }

  private List<LogSpec> untested(List<LogSpec> logs, CrashClass crash) {
    Losses earlier = recorded(logs);
    return logs.stream()
        .filter(log ->
            earlier.broken(log.name()).isEmpty()
                || (log.provider().isPresent() && !plan.knownFlaws().isEmpty()))
        .filter(log -> !CrashEvidence.exists(earlier.under(load(log)), log.name(), crash))
        .toList();
  }

  /**
   * Crashes the third-party logs that have no test yet, if this machine can. Blocks for minutes.
   */
  void testThirdParty(List<Candidate> candidates, CrashClass crash)
      throws IOException, InterruptedException {
    List<LogSpec> own =
        candidates.stream()
            .filter(it -> it.isForeign() && !plan.store() && attempted.add(it))
            .map(Candidate::log)
            .toList();
    List<TestedLog> logs =
        untested(own, crash).stream().map(log -> TestedLog.foreign(log.name())).toList();
    if (!logs.isEmpty()) {
      long startNs = System.nanoTime();
      OwnLogTest.run(logs, new CrashScope(crash, true, plan.knownFlaws()), recording)
          .ifPresent(
              why -> recording.console().notes().println("your log is not crash-tested: " + why));
      thirdPartyNs += System.nanoTime() - startNs;
    }
  }

  /** Returns the time of those tests, which comes on top of the limit. */
  long thirdPartyNs() {
    return thirdPartyNs;
  }

  private CrashTests ofStores(List<LogSpec> logs, List<LogSpec> builtIn)
      throws IOException, InterruptedException {
    recording.console().overwrite("simulating crashes of stores");
    List<ReplicaLoss> stores = new ReplicaLab(recording.run().seed()).stores(builtIn);
    new ReplicaLosses(List.of(), stores).write(recording.results());
    return new CrashTests(recorded(logs), stores, this::load);
  }

  private MeasuredLoad load(LogSpec log) {
    return new MeasuredLoad(
        log.provider().isPresent(),
        plan.workload().threadKind(),
        plan.workload().writers(),
        plan.recordBytes());
  }

  private Losses recorded(List<LogSpec> logs) {
    String fileSystem = recording.environment().targets().getFirst().fileSystem();
    List<LogInRun> named =
        logs.stream()
            .map(log -> new LogInRun(log.name(), log.crashedLog().orElseThrow(), fileSystem))
            .toList();
    CrashArchive archive =
        KnownLosses.stored().archive().accepting(plan.knownFlaws()).with(plan.crashes());
    return new Losses(archive.with(KnownLosses.own(recording.results())).of(named));
  }
}
