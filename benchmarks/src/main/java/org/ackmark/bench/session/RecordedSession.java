package org.ackmark.bench.session;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.DirectoryLock;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.replicas.HostDiagnoses;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.compare.SetupChange;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Reason;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.ProfileHash;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.results.store.json.Redactor;
import tools.jackson.databind.node.StringNode;

/**
 * Manages a benchmark run whose results are saved. It locks the work directory and the results,
 * runs the environment checks, creates or reopens the result files, and runs the {@link
 * Experiment}. The result files stay valid if the run is interrupted. Blocks until the run ends.
 * Not thread-safe; single use.
 */
public final class RecordedSession {
  private final SessionOptions options;
  private final Experiment experiment;
  private final RunConsole console;
  private final Interruption interruption;
  private final Optional<IdleWatch.Start> early;

  private DirectoryLock resultsLock; // null until the directory of the results is known
  private Recording recording; // null until the run has files

  private RecordedSession(
      SessionOptions options,
      Experiment experiment,
      RunConsole console,
      Interruption interruption,
      Optional<IdleWatch.Start> early) {
    this.early = early;
    this.options = options;
    this.experiment = experiment;
    this.console = console;
    this.interruption = interruption;
  }

  /** A run that has ended. */
  public record Recorded(Run run, RunDirectory results, List<Observation> observations) {}

  /**
   * Carries out a run.
   *
   * @param interruption the caller closes it after reporting how the run ended
   * @return the result; empty if the doctor refused, and nothing was recorded
   * @throws org.ackmark.bench.machine.DirectoryException if the directory can't be used
   * @throws org.ackmark.results.model.ResultsException if the results can't be written
   * @throws UsageException if the run to continue has another identity, or is still running
   * @throws InterruptedException if it was stopped before it had files; nothing is kept
   * @throws IOException if the device failed, or the experiment can't continue
   */
  public static Optional<Recorded> run(
      SessionOptions options, Experiment experiment, RunConsole console, Interruption interruption)
      throws IOException, InterruptedException {
    return run(options, experiment, console, interruption, Optional.empty());
  }

  /** Carries out a run whose doctor may have begun to watch the disk while it was planned. */
  public static Optional<Recorded> run(
      SessionOptions options,
      Experiment experiment,
      RunConsole console,
      Interruption interruption,
      Optional<IdleWatch.Start> early)
      throws IOException, InterruptedException {
    RecordedSession session =
        new RecordedSession(options, experiment, console, interruption, early);
    try {
      return session.run();
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (session.recording != null || !interruption.requested()) {
        throw e;
      }
      throw new InterruptedException("stopped before anything was measured");
    } finally {
      if (session.resultsLock != null) {
        session.resultsLock.close();
      }
    }
  }

  /**
   * Checks the directories as a run does before it measures, but measures nothing.
   *
   * @throws IOException if the run could not use the directory
   */
  public static Diagnosis examine(SessionOptions options, Experiment experiment)
      throws IOException {
    requireRoomForResults(options);
    if (options.secondDirectory().isPresent()) {
      WorkDirectory.checkSecond(
          options.directory(), options.secondDirectory().get(), experiment.neededSecondBytes());
    }
    if (!experiment.isTimed()) {
      WorkDirectory.check(options.directory(), experiment.neededBytes());
      return new Diagnosis(List.of(), false);
    }
    return Doctor.foresee(
        options.directory(), experiment.neededBytes(), options.strict(), options.allowBusy());
  }

  /** A resumed run writes where it began, so the default directory may be read-only. */
  private static void requireRoomForResults(SessionOptions options) {
    options
        .resume()
        .ifPresentOrElse(
            RunDirectory::requireWritable, () -> Checkout.requireRoomForResults(options.out()));
  }

  private Optional<Recorded> run() throws IOException, InterruptedException {
    requireRoomForResults(options);
    if (options.resume().isPresent()) { // before the doctor's trials could disturb a live run
      lock(RunDirectory.open(options.resume().get()));
    }
    try (WorkDirectory work = WorkDirectory.claim(options.directory());
        WorkDirectory second =
            work.claimSecond(options.secondDirectory(), experiment.neededSecondBytes())) {
      work.requireFree(experiment.neededBytes());
      experiment.announcement().forEach(console.notes()::println);
      options.source().use(experiment.replications()).ifPresent(console.notes()::println);
      work.warningAbout(second).ifPresent(console.notes()::println);
      Diagnosis own = experiment.isTimed() ? diagnose() : new Diagnosis(List.of(), false);
      if (own.refused()) {
        show(own);
        return Optional.empty();
      }
      try (var _ = options.source().start(console.notes(), experiment.timeLimitNs());
          ReplicaHosts hosts = ReplicaHosts.of(options.hosts(), work.path())) {
        HostDiagnoses followers = diagnoseFollowers();
        Diagnosis diagnosis = own.with(followers.findings()).with(hosts.linkFindings());
        show(diagnosis);
        if (diagnosis.refused()) {
          return Optional.empty();
        }
        console.notes().print(followers.text() + hosts.text());
        return Optional.of(record(work, second, diagnosis, hosts));
      }
    }
  }

  /** Locks the results for this process, and removes the working files of a killed one. */
  private void lock(RunDirectory results) throws IOException {
    try {
      resultsLock = DirectoryLock.take(results.path()).orElseThrow(() -> stillRunning(results));
    } catch (IOException e) {
      throw ResultsException.unwritable(results.path(), e);
    }
    for (Path left : results.entries(RunDirectory::isTemporary)) {
      if (!left.endsWith(DirectoryLock.FILE)) {
        DirectoryTrees.delete(left);
      }
    }
  }

  private static UsageException stillRunning(RunDirectory results) {
    return new UsageException(
        "run %s is still running in another ackmark process; wait for it, or stop it first"
            .formatted(results.id()));
  }

  private Diagnosis diagnose() throws InterruptedException {
    Diagnosis diagnosis =
        Doctor.examine(options.directory(), 0, options.strict(), options.allowBusy(), early);
    if (interruption.requested()) {
      throw new InterruptedException("the environment checks were interrupted");
    }
    return diagnosis;
  }

  private HostDiagnoses diagnoseFollowers() throws IOException, InterruptedException {
    return experiment.isTimed() && options.hosts().isPresent()
        ? HostDiagnoses.of(options.hosts().get(), experiment.neededBytes(), options.allowBusy())
        : HostDiagnoses.NONE;
  }

  private void show(Diagnosis diagnosis) {
    if (experiment.isTimed()) {
      console.notes().print(experiment.describe(diagnosis));
    }
  }

  private Recorded record(
      WorkDirectory work, WorkDirectory second, Diagnosis diagnosis, ReplicaHosts hosts)
      throws IOException, InterruptedException {
    List<Arm> arms = experiment.arms(console); // before creating the directory: a build may fail
    Instant now = Instant.now();
    Environment environment =
        EnvironmentReader.read(KernelFiles.live(), List.of(work.path()), now)
            .with(hosts.environments());
    Redactor redactor = redactor(work, second);
    RunDirectory results = results(now, redactor);
    if (resultsLock == null) {
      lock(results);
    }
    Run begun = begun(results.id(), now).withArms(arms);
    Run run = begun.withLogGit(logGit(begun));
    if (options.resume().isPresent()) {
      run = resumed(results, run);
    } else {
      options.privateOptions().keep(run, options.command());
      results.write(run);
    }
    if (hasBegun(results)) {
      requireSameMachine(results, environment);
      results.requireIntactHistograms();
    } else {
      if (experiment.isTimed()) {
        results.writeFindings(
            Stream.concat(diagnosis.findings().stream(), hosts.findings().stream()).toList());
      }
      hosts.routes().write(results);
      results.write(environment);
    }
    recording = new Recording(work, second, results, run, environment, console, interruption);
    Run ended = measured(run);
    results.write(ended);
    if (ended.status() == RunStatus.COMPLETE) {
      resultsLock.deleteFile();
      options.privateOptions().forget(ended);
    }
    return new Recorded(ended, results, experiment.observations());
  }

  /** The environment is the last file that a run writes before it measures. */
  private static boolean hasBegun(RunDirectory results) {
    return results.exists(RunDirectory.ENVIRONMENT) || results.exists(RunDirectory.OBSERVATIONS);
  }

  /** Hides the machine and absolute paths. A relative path may be an ordinary word, and stays. */
  private Redactor redactor(WorkDirectory work, WorkDirectory second) {
    Redactor redactor = Redactor.standard().hiding(work.path(), "target");
    redactor = options.privateOptions().hiddenBy(redactor, options.command());
    redactor = second == null ? redactor : redactor.hiding(second.path(), "background");
    for (Hosts.Host host : options.hosts().map(Hosts::hosts).orElse(List.of())) {
      // With the port, as in errors: the name alone may be an ordinary word.
      redactor = redactor.hidingName(host.host() + ":" + host.port(), "host");
    }
    Optional<Path> out = options.out().filter(Path::isAbsolute);
    return out.isPresent() ? redactor.hiding(out.get(), "out") : redactor;
  }

  /** Lets the experiment measure, and returns the run with its final status. */
  private Run measured(Run run) throws IOException, InterruptedException {
    try {
      ExperimentEnd ending = experiment.measure(recording);
      return run.ended(ending.status(), ending.reason(), Instant.now())
          .withObjectives(ending.objectives())
          .withOutOfTime(ending.outOfTime() ? Boolean.TRUE : null);
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (!interruption.requested()) {
        recording.results().write(run.ended(RunStatus.FAILED, Reason.of(e), Instant.now()));
        throw e;
      }
      return run.ended(
          RunStatus.INTERRUPTED,
          "stopped by Ctrl-C or a signal; continue with --resume",
          Instant.now());
    } finally {
      console.end();
    }
  }

  private RunDirectory results(Instant startedAt, Redactor redactor) {
    if (options.resume().isPresent()) {
      return RunDirectory.reopen(options.resume().get(), redactor);
    }
    return options.out().isPresent()
        ? RunDirectory.createAt(options.out().get(), redactor)
        : RunDirectory.create(
            Checkout.runs(), startedAt, experiment.identity().profileName(), redactor);
  }

  /** Returns the commit of the plugin that a run measures; null if none is known. */
  private static Run.Git logGit(Run run) {
    boolean given = run.command().stream().anyMatch(word -> word.startsWith("--log-path"));
    String profile = run.profile().toString();
    return Logs.all(ClassPath.loaders()).stream() // those of --log-path come first
        .filter(log ->
            given
                || run.command().contains(log.name())
                || profile.contains(StringNode.valueOf(log.name()).toString()))
        .findFirst()
        .flatMap(Logs::plugin)
        .flatMap(Repository::of)
        .filter(repository -> !repository.isAckmarks())
        .flatMap(Repository::head)
        .orElse(null);
  }

  private Run begun(String id, Instant startedAt) {
    Experiment.Identity identity = experiment.identity();
    return Run.started(
        id,
        identity.methodVersion(),
        Checkout.version(),
        identity.profileName(),
        PlainJson.MAPPER.valueToTree(identity.profile()),
        identity.seed(),
        options.privateOptions().hiddenIn(options.command()),
        Checkout.git(),
        startedAt);
  }

  /**
   * Returns the run in a directory as it was started. One run can't hold the results of two
   * programs or two profiles.
   *
   * @param now the run that would continue it
   * @throws UsageException if that is a different run
   */
  private static Run resumed(RunDirectory directory, Run now) {
    Run run = directory.run();
    same(run, "with method version", run.methodVersion(), now.methodVersion());
    same(run, "with the profile", ProfileHash.of(run.profile()), ProfileHash.of(now.profile()));
    same(run, "with blocks:", run.profile().get("blocks"), now.profile().get("blocks"));
    same(run, "with seed", run.seed(), now.seed());
    same(run, "by the build", commit(run), commit(now));
    same(run, "with the log's commit", logCommit(run), logCommit(now));
    same(run, "with the compared builds", arms(run), arms(now));
    return run;
  }

  private static void requireSameMachine(RunDirectory directory, Environment environment) {
    Run run = directory.run();
    Environment was = directory.environment();
    if (!was.fingerprint().equals(environment.fingerprint())) {
      throw new UsageException(
          "run %s was started on the machine %s, not %s, so it can't be resumed%s"
              .formatted(
                  run.id(),
                  was.fingerprint(),
                  environment.fingerprint(),
                  SetupChange.sentence("then", was, environment).map("; "::concat).orElse("")));
    }
    Optional<String> change = SetupChange.sentence("then", was, environment);
    if (change.isPresent()) {
      throw new UsageException(
          "run %s was started on another network or number of CPUs, so it can't be resumed; %s; if a link was only busy, try again"
              .formatted(run.id(), change.get()));
    }
  }

  private static void same(Run run, String what, Object was, Object is) {
    if (!Objects.equals(was, is)) {
      throw new UsageException(
          "run %s was started %s %s, not %s, so it can't be resumed"
              .formatted(run.id(), what, was, is));
    }
  }

  private static String commit(Run run) {
    return run.git() == null ? run.toolVersion() : run.git().commit();
  }

  private static String logCommit(Run run) {
    return run.logGit() == null ? "unknown" : run.logGit().commit();
  }

  private static List<String> arms(Run run) {
    return run.arms() == null ? List.of() : run.arms().stream().map(Arm::toString).toList();
  }
}
