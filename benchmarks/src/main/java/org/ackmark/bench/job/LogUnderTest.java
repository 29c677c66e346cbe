package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.results.judge.crash.CrashResult;

/** Measures a user's log with {@code ackmark run}, and crashes the very build that is measured. */
record LogUnderTest(Settings settings, Workspace workspace, Builds builds) implements Subject {
  /** The gate reports a slower, failed, broken or inconclusive test, so the job goes on. */
  private static final Set<Integer> WITH_RESULTS = Set.of(0, 1, 3, 5, 6);

  private static final List<String> KILL_OPTIONS = List.of("--class", "kill", "--states", "30");

  @Override
  public Measured beside(String commit) throws IOException, InterruptedException {
    Path candidate = candidate();
    Path base = BuildTrees.inAnyVersion(builds.base(commit).resolve(settings.logPath()));
    if (!Files.exists(base)) {
      throw new UsageException(
          "the build of the base did not create LOG_PATH, so there is nothing to compare with");
    }
    List<String> options = new ArrayList<>(List.of("--against", base.toString()));
    options.addAll(settings.marginOption());
    run(candidate, options);
    return measured(crash(candidate));
  }

  @Override
  public Measured alone() throws IOException, InterruptedException {
    Path candidate = candidate();
    List<CrashResult> crashes = crash(candidate);
    run(candidate, List.of("--crashes", out("crash").toString()));
    return measured(crashes);
  }

  private Path candidate() throws IOException, InterruptedException {
    if (Path.of(settings.logPath()).isAbsolute() && builds.checkout().repository().isPresent()) {
      throw new UsageException(
          "each commit is built in a directory of its own; give LOG_PATH as a relative path");
    }
    return builds.candidate();
  }

  private Measured measured(List<CrashResult> crashes) {
    return gate -> gate.judge(out("run"), crashes);
  }

  private Path out(String name) {
    return settings.out().resolve(name);
  }

  private void run(Path candidate, List<String> options) throws IOException, InterruptedException {
    settings.runner().step("The measurement");
    List<String> words = new ArrayList<>(List.of("run"));
    words.addAll(settings.runOptions());
    words.addAll(List.of("--log-path", candidate.resolve(settings.logPath()).toString()));
    words.addAll(List.of("--variant", settings.name(), "--dir", workspace.data().toString()));
    words.addAll(List.of("--out", out("run").toString()));
    words.addAll(options);
    int code = workspace.ackmark(List.of(), settings.runner().directory(), words);
    if (!WITH_RESULTS.contains(code)) {
      throw new JobFailure(code, "the measurement failed; see the job's log");
    }
  }

  /** Only root can cut the power of a virtual disk. Anyone can kill the process. */
  private List<CrashResult> crash(Path candidate) throws IOException, InterruptedException {
    Runner runner = settings.runner();
    runner.step("The crash test");
    boolean devices =
        Stream.of("/dev/fuse", "/dev/loop-control").map(Path::of).allMatch(Files::exists);
    List<String> sudo = devices && runner.user() != 0 ? runner.sudo() : List.of();
    boolean power = devices && (runner.user() == 0 || !sudo.isEmpty());
    Path own = sudo.isEmpty() ? null : Files.createDirectories(workspace.ofRoot());
    Path results = own == null ? out("crash").toAbsolutePath() : own.resolve("crash");

    // It starts in the build's directory, so that the commands that replay a failure name LOG_PATH.
    List<String> words = new ArrayList<>(List.of("crash", "--log-path", settings.logPath()));
    words.addAll(List.of("--variant", settings.name(), "--out", results.toString()));
    words.addAll(
        List.of("--dir", (own == null ? workspace.data() : own.resolve("data")).toString()));
    words.addAll(power ? settings.powerOptions() : KILL_OPTIONS);
    if (Files.exists(settings.knownFlaws())) {
      words.addAll(List.of("--known-flaws", settings.knownFlaws().toAbsolutePath().toString()));
    }
    int code = workspace.ackmark(sudo, candidate, words);
    if (own != null && Files.exists(results)) {
      takeOver(sudo, results);
    }
    List<CrashResult> found = CrashesOption.resultsIn(out("crash"));
    if (!WITH_RESULTS.contains(code) || (code != 0 && found.isEmpty())) {
      throw new JobFailure(
          WITH_RESULTS.contains(code) ? ExitCode.FAILED.code() : code,
          "the crash test failed; see the job's log");
    }
    return found;
  }

  private void takeOver(List<String> sudo, Path results) throws IOException, InterruptedException {
    Runner runner = settings.runner();
    List<String> chown = new ArrayList<>(sudo);
    chown.addAll(List.of("chown", "-R", "--reference=" + results.getParent(), results.toString()));
    List<String> copy =
        List.of("cp", "-R", results.toString(), settings.out().toAbsolutePath().toString());
    for (List<String> command : List.of(chown, copy)) {
      if (runner.run(command, runner.directory(), Map.of()) != 0) {
        throw JobFailure.of("the results of the crash test can't be copied to OUT");
      }
    }
  }
}
