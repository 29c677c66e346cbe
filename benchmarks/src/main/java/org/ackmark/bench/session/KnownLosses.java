package org.ackmark.bench.session;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;

/**
 * Looks up how much data the logs in a benchmark run lost in earlier crash tests and simulated
 * power cuts. It copies those results into the run's directory, so that the run's report is
 * self-contained.
 *
 * @param folders the directories of the stored runs to look in
 * @param supplied further results, which the user has named
 */
public record KnownLosses(List<Path> folders, List<CrashResult> supplied) {
  /** Lists the logs that a run has measured, so that later crash results can be added. */
  private static final String LOGS = "logs.json";

  /**
   * The results that the run made or was given. Unlike {@link CrashResult#FILE} it is never
   * replaced by newer ones.
   */
  private static final String OWN = "power-cuts.json";

  public KnownLosses(List<Path> folders) {
    this(folders, List.of());
  }

  /** Returns the losses in this machine's runs. */
  public static KnownLosses stored() {
    return new KnownLosses(List.of(Checkout.runs()));
  }

  /** Returns a copy that also knows these results. */
  public KnownLosses with(List<CrashResult> results) {
    return new KnownLosses(folders, results);
  }

  /** Returns the logs of a run to which crash results can apply; none if it compared builds. */
  public static List<LogInRun> logs(RunDirectory results) {
    return results.exists(LOGS) ? results.list(LOGS, LogInRun.class) : List.of();
  }

  /** Returns the results that a run has simulated itself, the newest first. */
  public static List<CrashResult> own(RunDirectory results) {
    return results.exists(OWN) ? results.list(OWN, CrashResult.class) : List.of();
  }

  /** Adds a result that a run has simulated itself. It is durable on return. */
  public static void addOwn(RunDirectory results, CrashResult newest) {
    List<CrashResult> all = new ArrayList<>(own(results));
    all.addFirst(newest);
    results.write(OWN, all);
  }

  /** Returns all crash results in the directories. Blocks while it reads them. */
  public CrashArchive archive() {
    return CrashArchive.under(folders).with(supplied);
  }

  /**
   * Finds the losses and writes them to the run. Blocks while it reads stored runs. An error leaves
   * the run as it is.
   *
   * @param notes receives a message about anything that could not be read or written
   */
  public Losses of(List<LogSpec> planned, Recorded recorded, PrintStream notes) {
    try {
      return find(planned, recorded, notes);
    } catch (ResultsException e) {
      notes.println("crash test results are not shown: " + e.getMessage());
      return Losses.unknown();
    }
  }

  private Losses find(List<LogSpec> planned, Recorded recorded, PrintStream notes) {
    Set<String> measured =
        recorded.observations().stream()
            .filter(KnownLosses::appliesTo)
            .map(observation -> observation.point().variant())
            .collect(Collectors.toSet());
    if (measured.isEmpty()) {
      return Losses.unknown();
    }
    RunDirectory results = RunDirectory.reopen(recorded.results().path(), Redactor.none());
    String fileSystem = results.environment().targets().getFirst().fileSystem();
    List<LogInRun> logs =
        planned.stream()
            .filter(log -> log.hasFiles() && measured.contains(log.label()))
            .flatMap(log ->
                log.crashedLog().stream().map(it -> new LogInRun(log.label(), it, fileSystem)))
            .toList();
    results.write(LOGS, logs);
    for (CrashResult result : supplied) {
      if (new CrashArchive(List.of(result), List.of()).of(logs).isEmpty()) {
        notes.println(
            "the crash test %s is not used: it has no verdict on this code with these settings on %s"
                .formatted(result.id(), fileSystem));
      } else if (!own(results).contains(result)) {
        addOwn(results, result); // so that a later report finds it
      }
    }
    return new Losses(copied(logs, results, notes));
  }

  /**
   * Writes the latest known losses to a stored run before it is shown. Blocks while it reads stored
   * runs. An error leaves the run as it is.
   *
   * @param notes receives a message about anything that could not be read or written
   */
  public void renew(Path run, PrintStream notes) {
    if (!Files.exists(run.resolve(LOGS))) {
      return; // not a run, or a run without a log that can be crashed
    }
    try {
      RunDirectory stored = RunDirectory.open(run);
      boolean readOnly = !stored.run().schemaVersion().equals(SchemaVersion.CURRENT);
      if (readOnly && CrashResult.read(stored).containsAll(read(run).results())) {
        return; // nothing newer is known, so the reader misses nothing
      }
      RunDirectory results = RunDirectory.reopen(run, Redactor.none());
      copied(results.list(LOGS, LogInRun.class), results, notes);
    } catch (ResultsException e) {
      notes.println("newer crash test results are not shown: " + e.getMessage());
    }
  }

  /**
   * Returns the latest known losses for the logs of a stored run. Blocks while it reads stored
   * runs, and writes nothing.
   */
  public Losses read(Path run) {
    RunDirectory results = RunDirectory.open(run);
    if (!results.exists(LOGS)) {
      return new Losses(CrashResult.read(results));
    }
    return new Losses(archive().with(own(results)).of(results.list(LOGS, LogInRun.class)));
  }

  private List<CrashResult> copied(List<LogInRun> logs, RunDirectory results, PrintStream notes) {
    CrashArchive archive = archive();
    archive.leftOut().forEach(why -> notes.println("crash result left out: " + why));
    List<CrashResult> found = archive.with(own(results)).of(logs);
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
  private static boolean appliesTo(Observation observation) {
    return observation.arm() == null && Replication.of(observation.point()).isEmpty();
  }
}
