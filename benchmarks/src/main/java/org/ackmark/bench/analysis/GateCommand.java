package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.analysis.BaselineOptions.Speed;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.ResultsException;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.JmhRounds;
import org.ackmark.results.compare.Outcome;
import org.ackmark.results.files.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark gate} command, which checks the speed and the guarantees of a benchmark run in
 * a CI build.
 */
@Command(
    name = "gate",
    description = "Fail a CI build if a log has become slower or no longer keeps its guarantee.",
    exitCodeList = {
      "0:no regression; with --advisory, any verdict",
      "1:regressed",
      "3:inconclusive, or no valid baseline",
      "5:a benchmark of the candidate failed or is missing, or the command failed",
      "6:a log of the candidate breaks or lowers its guarantee"
    },
    footer = {
      "",
      "Example: ackmark run gate --against origin/main --out run; ackmark gate run",
      "         ackmark gate --baseline baselines/ run --history history.html",
      "         ackmark gate --baseline old-jmh.json new-jmh.json",
      "",
      "Under GitHub Actions the result is also shown as annotations and in the step's summary.",
      "",
      "Fail the build on exit codes 1, 2, 5 and 6. Exit code 3 does not rule out a regression, so"
          + " the example jobs fail a pull request on it, but not a nightly run."
    })
final class GateCommand extends AckmarkCommand {
  @Mixin private ComparisonOptions options;
  @Mixin private BaselineOptions stored;
  @Mixin private CrashesOption crashes;
  @Mixin private CiOptions surfaces;

  @Parameters(
      paramLabel = "RUN",
      description =
          "The directory of the run to check, results of JMH, or a directory with those of two"
              + " builds in base/ and candidate/.")
  private Path run;

  @Option(
      names = "--advisory",
      description = "Print the verdict, but exit with code 0 for any verdict.")
  private boolean advisory;

  @Override
  protected ExitCode run() {
    Speed speed;
    GateResult result;
    try {
      if (JmhRounds.areIn(run) && !stored.given()) {
        speed = speed(JmhRounds.read(run));
        result = speed.result();
      } else {
        StoredRun candidate = StoredRun.read(run);
        speed = speed(candidate);
        result =
            new CandidateBuild(candidate, speed.result()).judge(speed.lowered(), crashes.results());
      }
    } catch (ResultsException | UsageException e) {
      // otherwise CI would report the previous build's result for this build
      GateResult failed = GateResult.failed("gate", null, e.getMessage());
      surfaces.show(failed, System.getenv(), terminal);
      stored.draw(Speed.withoutSeries(failed), failed, terminal);
      throw e;
    }
    show(result);
    stored.draw(speed, result, terminal);
    return advisory ? ExitCode.OK : ComparisonOptions.exitCode(result.outcome());
  }

  private Speed speed(JmhRounds rounds) {
    if (!crashes.results().isEmpty()) {
      throw new UsageException(CandidateBuild.JMH_NAMES_NO_CODE);
    }
    StoredRun last = rounds.candidate().getLast();
    return stored.judge(last, List.of(rounds.compared(options.comparisons().margins(last))));
  }

  private Speed speed(StoredRun candidate) {
    if (!stored.given()) {
      requireArms(candidate);
      return stored.judge(candidate, options.comparisons().arms(candidate, options.arm));
    }
    return stored.judge(candidate, options.comparisons());
  }

  private static void requireArms(StoredRun candidate) {
    if (candidate.fromJmh()) {
      throw new UsageException(
          "a file of JMH holds only one build; specify the base's file or a directory of baselines"
              + " with --baseline");
    }
    if (candidate.run().arms() == null || candidate.run().arms().isEmpty()) {
      throw new UsageException(
          "run %s measured only one build; compare it with stored runs using --baseline DIR, or measure two builds with run --against"
              .formatted(candidate.run().id()));
    }
  }

  private void show(GateResult result) {
    if (result.problem() != null) {
      terminal.error((result.outcome() == Outcome.BROKEN ? "BROKEN: " : "") + result.problem());
    } else {
      options.show(result.comparisons(), verbose, terminal);
    }
    surfaces.show(result, System.getenv(), terminal);
    if (result.problem() == null) {
      options.write(
          result.comparisons(),
          StoredRun.isJmh(run) || JmhRounds.areIn(run) ? null : run,
          terminal);
    }
  }
}
