package org.ackmark.bench.crash.lab;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.crash.TestedLog;
import org.ackmark.bench.profile.VariantSetup;
import org.ackmark.bench.run.RunPlan;
import org.ackmark.bench.session.Checkout;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.results.Observation;
import org.ackmark.results.Replication;
import org.ackmark.results.ResultsException;
import org.ackmark.results.crash.CrashArchive;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.LogInRun;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.json.Redactor;

/**
 * Finds the losses that the crash lab and {@link PowerCuts} have measured for the logs of a run.
 * Copies them into that run, so that its report needs no other run.
 */
public final class KnownLosses {
  /** Lists the logs that a run has measured, so that later crash results can be added. */
  private static final String LOGS = "logs.json";

  private KnownLosses() {}

  /**
   * Finds the losses and writes them to the run. Blocks while it reads stored runs. An error leaves
   * the run as it is.
   *
   * @param notes receives a message about anything that could not be read or written
   */
  public static Losses of(RunPlan plan, Recorded recorded, PrintStream notes) {
    try {
      return of(plan, recorded, List.of(Checkout.runs(), Checkout.recorded()), notes);
    } catch (ResultsException e) {
      notes.println("losses are not shown: " + e.getMessage());
      return Losses.unknown();
    }
  }

  static Losses of(RunPlan plan, Recorded recorded, List<Path> folders, PrintStream notes) {
    Set<String> measured =
        recorded.observations().stream()
            .filter(KnownLosses::canTell)
            .map(observation -> observation.point().variant())
            .collect(Collectors.toSet());
    if (measured.isEmpty()) {
      return Losses.unknown();
    }
    RunDirectory results = RunDirectory.reopen(recorded.results().path(), Redactor.none());
    String fileSystem = results.environment().targets().getFirst().fileSystem();
    List<LogInRun> logs =
        plan.profile().variants().stream()
            .filter(setup -> measured.contains(setup.label()))
            .flatMap(setup -> log(plan, setup, fileSystem))
            .toList();
    results.write(LOGS, logs);
    return new Losses(copied(logs, results, folders, notes));
  }

  /**
   * Writes the latest known losses to a stored run before it is shown. Blocks while it reads stored
   * runs. An error leaves the run as it is.
   *
   * @param notes receives a message about anything that could not be read or written
   */
  public static void renew(Path run, PrintStream notes) {
    renew(run, List.of(Checkout.runs(), Checkout.recorded()), notes);
  }

  static void renew(Path run, List<Path> folders, PrintStream notes) {
    if (!Files.exists(run.resolve(LOGS))) {
      return; // not a run, or a run without a log that can be crashed
    }
    try {
      RunDirectory results = RunDirectory.reopen(run, Redactor.none());
      copied(results.list(LOGS, LogInRun.class), results, folders, notes);
    } catch (ResultsException e) {
      notes.println("newer losses are not shown: " + e.getMessage());
    }
  }

  /**
   * Returns the latest known losses for the logs of a stored run. Blocks while it reads stored
   * runs, and writes nothing.
   */
  public static Losses read(Path run) {
    RunDirectory results = RunDirectory.open(run);
    if (!results.exists(LOGS)) {
      return new Losses(CrashResult.read(results));
    }
    CrashArchive archive = CrashArchive.under(List.of(Checkout.runs(), Checkout.recorded()));
    return new Losses(archive.with(PowerCuts.read(results)).of(results.list(LOGS, LogInRun.class)));
  }

  private static List<CrashResult> copied(
      List<LogInRun> logs, RunDirectory results, List<Path> folders, PrintStream notes) {
    CrashArchive archive = CrashArchive.under(folders);
    archive.leftOut().forEach(why -> notes.println("crash result left out: " + why));
    List<CrashResult> found = archive.with(PowerCuts.read(results)).of(logs);
    if (!found.isEmpty()) {
      CrashResult.write(results, found); // its content was redacted before
    }
    return found;
  }

  /**
   * Returns whether crashes of this build's logs apply to an observation. They do not if it
   * measured another build, which may lose other data, or several replicas, which lose less than
   * one.
   */
  private static boolean canTell(Observation observation) {
    return observation.arm() == null && Replication.of(observation.point()).isEmpty();
  }

  private static Stream<LogInRun> log(RunPlan plan, VariantSetup setup, String fileSystem) {
    boolean foreign = plan.foreign().containsKey(setup.label());
    if (!foreign && (setup.isRatis() || setup.variant().fileMethod() == null)) {
      return Stream.empty(); // there are no files that a crash could affect
    }
    TestedLog subject = foreign ? TestedLog.foreign(setup.label()) : TestedLog.of(setup.options());
    return Stream.of(new LogInRun(setup.label(), subject.log(), fileSystem));
  }
}
