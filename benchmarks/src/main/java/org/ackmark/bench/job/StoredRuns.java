package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.analysis.Gate;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.text.Shell;

/**
 * The earlier runs of a log, on the runner or in a branch. What the job remembers lies beside their
 * directory, under its name with a suffix.
 *
 * @param branch empty if the runs stay on the runner
 */
record StoredRuns(Settings settings, Candidate candidate, Optional<BaselineBranch> branch)
    implements Reference {
  private static final String NEW = "-new";
  private static final String FAILED = "-failed-night";
  private static final String COMMIT = "commit";

  @Override
  public void init() throws IOException, InterruptedException {
    update(
        "init",
        runs -> {
          if (hasRuns(runs)) {
            settings
                .runner()
                .say("%s has a baseline of %s already".formatted(place(), settings.name()));
            return;
          }
          Files.createDirectories(runs);
          if (branch.isEmpty()) {
            settings
                .runner()
                .say("if this runner does not keep %s, set BASELINE_BRANCH".formatted(runs));
          } else if (Files.isDirectory(settings.baselines())) {
            copy(settings.baselines().toRealPath(), runs);
          }
          if (!hasRuns(runs)) {
            Files.writeString(
                beside(runs, NEW),
                "The first nightly run starts the baseline, and deletes this file.\n");
          }
        });
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path file : DirectoryTrees.files(from)) {
      Path copy = to.resolve(from.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Override
  public void nightly(Subject subject, JobReport report) throws IOException, InterruptedException {
    Path current =
        branch.isPresent() ? branch.get().fetch().resolve("baselines") : settings.baselines();
    Optional<String> notStored = ledger(current).whyNotStored();
    Subject.Measured measured = subject.alone();
    update(
        "nightly",
        runs -> {
          NightlyLedger ledger = ledger(runs);
          Judgement found =
              report.judged(measured.judgedBy(settings.gate().against(runs, acceptCommand())));
          if (notStored.isEmpty()) {
            if (!ledger.isOutdated()) { // a job that has overtaken this one keeps its failed run
              keepIfFailed(found, beside(runs, FAILED));
            }
            // A slow or partial run is stored too, and never moves the reference.
            report.problem(ledger.record(found, () -> promote(run(), runs, List.of()) == 0));
          }
        });
    notStored.ifPresent(report::notStored);
  }

  /** Keeps what {@link #accept} needs. A log that loses data is no reference. */
  private void keepIfFailed(Judgement found, Path kept) throws IOException {
    ExitCode code = found.exitCode();
    if (code == ExitCode.OK || code == ExitCode.INCONCLUSIVE || found.losesData()) {
      DirectoryTrees.delete(kept);
      return;
    }
    Path part = beside(kept, ".part");
    DirectoryTrees.delete(part);
    Files.createDirectory(part);
    for (String name : BaselineStore.COPIED) {
      if (Files.exists(run().resolve(name))) {
        Files.copy(run().resolve(name), part.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    Files.writeString(part.resolve(COMMIT), candidate.commit() + "\n");
    DirectoryTrees.delete(kept);
    Files.move(part, kept);
  }

  @Override
  public void accept(Optional<String> commit) throws IOException, InterruptedException {
    if (commit.isEmpty()) {
      candidate.requireMain("name the commit to accept");
    }
    AtomicReference<String> wanted = new AtomicReference<>(commit.orElse(null));
    update(
        "accept",
        runs -> {
          Path failed = beside(runs, FAILED);
          if (!Files.isDirectory(failed)) {
            throw new UsageException("the last nightly job left no failed run to accept");
          }
          // Nobody has looked at a run that failed while this job was waiting for its turn.
          Path named = failed.resolve(COMMIT);
          String measured = Files.exists(named) ? Files.readString(named).strip() : "";
          wanted.compareAndSet(null, measured); // it holds if another job pushes first
          if (!measured.isEmpty() && !measured.startsWith(wanted.get())) {
            throw new UsageException(
                "the last failed run measured commit %s; read its summary first"
                    .formatted(measured));
          }
          List<String> options = new ArrayList<>(List.of("--accept"));
          options.addAll(settings.marginOption());
          int code = promote(failed, runs, options);
          if (code != 0) {
            throw new JobFailure(code, "the failed run can't be accepted");
          }
          DirectoryTrees.delete(failed);
        });
  }

  private int promote(Path run, Path runs, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(settings.ackmark(), "baseline", "promote"));
    command.addAll(List.of(run.toString(), "--to", runs.toString()));
    command.addAll(options);
    Runner runner = settings.runner();
    int code =
        runner.run(command, runner.directory(), Map.of(Gate.ACCEPT_VARIABLE, acceptCommand()));
    if (code == 0) {
      Files.deleteIfExists(beside(runs, NEW));
    }
    return code;
  }

  /** Returns the command that accepts this run, with the settings that a user's shell lacks. */
  private String acceptCommand() {
    List<String> words = new ArrayList<>();
    if (branch.isEmpty()) {
      words.add(
          "BASELINES=" + Shell.word(settings.baselines().toAbsolutePath().normalize().toString()));
    } else {
      words.add("BASELINE_BRANCH=" + Shell.word(branch.get().name()));
      words.add("LOG=" + Shell.word(settings.name()));
      if (!settings.remote().equals("origin")) {
        words.add("BASELINE_REMOTE=" + settings.publicRemote());
      }
    }
    settings.margin().ifPresent(it -> words.add("MARGIN=" + Shell.word(it)));
    // With a branch, the user types it on another machine.
    String script =
        settings
            .runner()
            .variable("ACKMARK_CI")
            .filter(it -> branch.isEmpty() || !it.startsWith("/"))
            .orElse("ackmark-ci");
    words.addAll(List.of(Shell.word(script), "accept", candidate.commit()));
    return String.join(" ", words).strip();
  }

  private void update(String why, BaselineBranch.Change change)
      throws IOException, InterruptedException {
    if (branch.isPresent()) {
      branch.get().update(why, log -> change.apply(log.resolve("baselines")));
    } else {
      change.apply(settings.baselines());
    }
  }

  /** Without a baseline every run would be the first, and pass. */
  private NightlyLedger ledger(Path runs) throws IOException {
    if (!hasRuns(runs)) {
      if (!Files.exists(beside(runs, NEW))) {
        throw new UsageException(
            "%s has no baseline of %s; restore it, or start one with: ackmark-ci init"
                .formatted(place(), settings.name()));
      }
      candidate.requireMain("this job can't start the baseline");
    }
    return new NightlyLedger(candidate, beside(runs, "-commit-time"), beside(runs, "-lost-nights"));
  }

  private String place() {
    return branch.map(BaselineBranch::name).orElseGet(() -> settings.baselines().toString());
  }

  private Path run() {
    return settings.out().resolve("run");
  }

  private static boolean hasRuns(Path runs) throws IOException {
    return Files.isDirectory(runs)
        && DirectoryTrees.files(runs.toRealPath()).stream().anyMatch(it -> it.endsWith("run.json"));
  }

  private static Path beside(Path path, String suffix) {
    return path.resolveSibling(path.getFileName() + suffix);
  }
}
