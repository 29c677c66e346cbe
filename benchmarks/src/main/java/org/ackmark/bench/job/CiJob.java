package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.Closing;
import org.ackmark.results.model.Reason;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;

/**
 * The job that {@code ackmark-ci} starts. It fails if a repository's log or JMH benchmarks have
 * become slower, or if the log no longer keeps its guarantee.
 */
public final class CiJob {
  /** The first argument of the program, by which the script starts the job. */
  public static final String ARGUMENT = "--ci-job";

  private static final String HELP =
      """
      Usage: ackmark-ci pull-request BASE   compare the checkout with its merge base
             ackmark-ci init                start the baseline
             ackmark-ci nightly             compare the checkout with the baseline
             ackmark-ci accept [COMMIT]     make the speed of COMMIT the reference

      Run it in the project's directory, with its settings in the environment:

        BUILD  the command that builds the project
        JMH    the command that runs JMH, with -rf json -rff "$JMH_JSON"

      Ackmark's benchmarks/docs/ci.md has the other settings and the exit codes.
      """;

  private final Settings settings;
  private final JobReport report;
  private final UnaryOperator<Subject> measuring;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

  /** Takes what may replace the measurement, so that a test can choose the verdict. */
  CiJob(Runner runner, UnaryOperator<Subject> measuring) {
    this.settings = new Settings(runner);
    this.report = new JobReport(runner);
    this.measuring = measuring;
  }

  /** Runs the job that the words name. Blocks to its end, and returns its exit code. */
  public static int run(Terminal terminal, List<String> words) {
    return new CiJob(Runner.current(terminal), UnaryOperator.identity()).run(words);
  }

  int run(List<String> words) {
    if (words.stream().anyMatch(List.of("-h", "--help")::contains)) {
      settings.runner().terminal().out().print(HELP);
      return ExitCode.OK.code();
    }
    try {
      work(words);
    } catch (JobFailure e) {
      report.failed(e);
    } catch (IOException | InterruptedException | RuntimeException e) {
      report.failed(new JobFailure(ExitCode.of(e).code(), Reason.of(e)));
    }
    try {
      return report.publish(); // first, because the page reads the copy of the baseline
    } catch (IOException | ResultsException e) {
      settings.runner().say(Reason.of(e));
      return ExitCode.USAGE.code();
    } finally {
      release();
    }
  }

  private void work(List<String> words) throws IOException, InterruptedException {
    Candidate candidate = Candidate.of(settings);
    String command = words.isEmpty() ? "" : words.getFirst();
    Optional<String> commit = words.stream().skip(1).findFirst().filter(it -> !it.isBlank());
    if (command.equals("pull-request") && words.size() == 2 && commit.isPresent()) {
      Subject subject = prepare(candidate, false);
      String base = MergeBase.in(candidate.git(), settings.runner()).with(commit.get());
      if (candidate.git().head().equals(Optional.of(new Run.Git(base, false)))) {
        report.tell("Both sides are the same commit, because the target has it already.");
      }
      report.judged(subject.beside(base).judgedBy(settings.gate()));
    } else if (words.equals(List.of("nightly"))) {
      Subject subject = prepare(candidate, true);
      reference(candidate).nightly(subject, report);
    } else if (words.equals(List.of("init"))) {
      reference(candidate).init();
    } else if (command.equals("accept") && words.size() <= 2) {
      reference(candidate).accept(commit);
    } else {
      throw new UsageException("use 'pull-request BASE', 'init', 'nightly' or 'accept COMMIT'");
    }
  }

  /** Waits until the disk is free, and removes what the last job has left. */
  private Subject prepare(Candidate candidate, boolean nightly)
      throws IOException, InterruptedException {
    Runner runner = settings.runner();
    try {
      Files.createDirectories(settings.out());
      Files.createDirectories(settings.data());
    } catch (IOException e) {
      throw new UsageException("set OUT and DATA to directories that this user may create", e);
    }
    resources.push(runner.lock(settings.data()));
    report.writeTo(settings.out(), nightly);
    settings.check();
    Workspace workspace = new Workspace(settings);
    resources.push(workspace);
    temporary = workspace.scratch(); // which the next job empties, if this one is killed
    Map<String, String> variables = new HashMap<>(runner.environment());
    variables.putAll(workspace.variables());
    BuildTrees trees = new BuildTrees(runner.terminal().err(), temporary, variables);
    resources.push(trees);
    Builds builds = new Builds(settings, candidate, trees);
    return measuring.apply(
        settings.jmh().isPresent()
            ? new JmhSuite(settings, workspace, builds)
            : new LogUnderTest(settings, workspace, builds));
  }

  private Reference reference(Candidate candidate) throws IOException {
    settings.check();
    Optional<BaselineBranch> results = Optional.empty();
    if (settings.baselineBranch().isPresent()) {
      results =
          Optional.of(
              new BaselineBranch(settings.baselineBranch().get(), settings, candidate, temporary));
      resources.push(results.get());
    }
    return settings.acceptedBranch().isPresent()
        ? new AcceptedCommit(
            settings.acceptedBranch().get(), settings, candidate, results.orElseThrow())
        : new StoredRuns(settings, candidate, results);
  }

  private void release() {
    try {
      Closing.all("a directory of the job", resources);
    } catch (IOException e) {
      settings.runner().say(e.getMessage()); // the verdict stands
    }
  }
}
