package org.ackmark.bench.analysis;

import java.nio.file.Path;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.baseline.BaselineGate;
import org.ackmark.results.judge.compare.JmhRounds;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.StoredRun;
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

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Judge the run by the baselines or plain runs in this directory (see ackmark baseline),"
              + " or by this file of JMH; without this option, the builds measured within the run"
              + " are compared.")
  private Path baselines;

  @Option(
      names = "--name",
      defaultValue = BaselineGate.MAIN,
      description =
          "Name of the baseline for the run's machine and profile (default: ${DEFAULT-VALUE}).")
  private String name;

  @Option(
      names = "--nights",
      paramLabel = "DIR",
      description =
          "The dated comparisons (--out) of earlier runs with two builds. A regression against the"
              + " same base commit stays open until a run rules it out.")
  private Path nights;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Also write the history up to this run, with the verdict, as an HTML page.")
  private Path page;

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
    Judgement found;
    try {
      found = options.gate(baselines, name, nights).judge(run, crashes.results());
    } catch (ResultsException | UsageException e) {
      // otherwise CI would report the previous build's result for this build
      GateResult failed = GateResult.failed("gate", null, e.getMessage());
      surfaces.show(failed, System.getenv(), terminal);
      draw(Judgement.of(failed));
      throw e;
    }
    show(found.result());
    draw(found);
    return advisory ? ExitCode.OK : found.exitCode();
  }

  private void draw(Judgement found) {
    if (page != null) {
      found.draw(page, terminal);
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
