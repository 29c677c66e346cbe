package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.results.judge.compare.JmhRounds;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.StoredRun;

/** Runs a user's JMH benchmarks in rounds, until the verdict is clear or the time is over. */
final class JmhSuite implements Subject {
  /** Linux allows 128 KiB in a variable. */
  private static final int MAX_PATTERN_BYTES = 100_000;

  private final Settings settings;
  private final Workspace workspace;
  private final Builds builds;
  private final Set<String> seen = new HashSet<>();

  JmhSuite(Settings settings, Workspace workspace, Builds builds) {
    this.settings = settings;
    this.workspace = workspace;
    this.builds = builds;
  }

  @Override
  public Measured beside(String commit) throws IOException, InterruptedException {
    Path candidate = builds.candidate();
    Path base = builds.base(commit);
    Instant end = Instant.now().plus(settings.timeForRounds());
    JmhRounds rounds = JmhRounds.of(commit, builds.checkout().commit());
    for (int round = 1; ; round++) {
      String pattern = pattern(rounds.unsettled());
      // The order alternates, so that a drift of the runner's speed favours neither build.
      if (round % 2 == 1) {
        rounds = rounds.plus(run("base", base, pattern), run("candidate", candidate, pattern));
      } else {
        StoredRun first = run("candidate", candidate, pattern);
        rounds = rounds.plus(run("base", base, pattern), first);
      }
      Margins margins = settings.gate().margins(rounds);
      boolean late = round >= JmhRounds.MIN_ROUNDS && !Instant.now().isBefore(end);
      if (late || !rounds.needMore(margins)) {
        return finished(rounds);
      }
      rounds = rounds.settle(margins);
    }
  }

  private Measured finished(JmhRounds rounds) {
    if (rounds.repeatsSettled()) {
      settings
          .runner()
          .say("to repeat only the undecided benchmarks, add \"$JMH_PATTERN\" to JMH's arguments");
    }
    String advice =
        rounds.base().size() < JmhRounds.MAX_ROUNDS
            ? "the time was over before the verdict was clear; raise MINUTES"
            : "all %s rounds were too noisy; give JMH more forks, or longer iterations"
                .formatted(JmhRounds.MAX_ROUNDS);
    return gate -> {
      Judgement found = gate.judge(rounds);
      return found.exitCode() == ExitCode.INCONCLUSIVE
          ? found.with(found.result().withNote(advice))
          : found;
    };
  }

  @Override
  public Measured alone() {
    throw new IllegalStateException("a JMH suite always has an accepted commit");
  }

  /**
   * Returns the regular expression by which JMH selects these methods; empty for all. It has no
   * backslash, comma or space, so it survives Maven's and Gradle's own parsing.
   */
  static String pattern(List<String> methods) {
    String pattern =
        methods.stream()
            .map(it -> it.replaceAll("\\W", "."))
            .collect(Collectors.joining("|", "^(", ")$"));
    return methods.isEmpty() || pattern.length() > MAX_PATTERN_BYTES ? "" : pattern;
  }

  /** JMH's file holds all arguments of the JVM, so it stays out of the job's results. */
  private StoredRun run(String side, Path directory, String pattern)
      throws IOException, InterruptedException {
    settings.runner().step("Round %s, the %s".formatted(seen.size() / 2 + 1, side));
    Path file = workspace.scratch().resolve(side + "-" + seen.size() + ".json");
    Map<String, String> variables = new HashMap<>(workspace.variables());
    variables.putAll(BuildTrees.toolchain());
    variables.putAll(Map.of("JMH_JSON", file.toString(), "JMH_PATTERN", pattern));
    List<String> command = BuildTrees.shell(settings.jmh().orElseThrow());
    if (settings.runner().run(command, directory, variables) != 0) {
      throw JobFailure.of(
          "the command of the benchmarks failed for the %s; see the job's log".formatted(side));
    }
    if (file.toFile().length() == 0) {
      throw new UsageException(
          "the command of the benchmarks wrote no results; add: -rf json -rff \"$JMH_JSON\"");
    }
    StoredRun results = read(file);
    if (!seen.add(results.identity())) {
      throw new UsageException(
          "the command of the benchmarks gave the results of an earlier run again; with Gradle, run"
              + " the jar of the task jmhJar, or add --rerun to the task jmh");
    }
    removeOriginals(file, directory);
    Files.delete(file);
    return results;
  }

  private StoredRun read(Path file) {
    try {
      return StoredRun.inPlace(file);
    } catch (ResultsException e) {
      settings.runner().say(e.getMessage()); // not in the summary, because it may quote the file
      throw new UsageException(
          "the command of the benchmarks wrote a file without results of JMH; see the job's log,"
              + " and use -rf json",
          e);
    }
  }

  /** While the file that the command has copied exists, a build tool finds its task up to date. */
  private static void removeOriginals(Path results, Path directory) throws IOException {
    long size = Files.size(results);
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes kind) throws IOException {
            if (kind.isRegularFile() && kind.size() == size && Files.mismatch(file, results) < 0) {
              Files.delete(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE; // a build daemon may be deleting its own files
          }
        });
  }
}
