package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.ResultsException;
import org.ackmark.results.baseline.Baseline;
import org.ackmark.results.baseline.BaselineStore;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.files.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark gate} command, which checks a benchmark run for performance regressions in a
 * CI build.
 */
@Command(
    name = "gate",
    description = "Check a run for regressions, with an exit code that passes or fails a CI build.",
    exitCodeList = {
      "0:no regression; with --advisory, any verdict",
      "1:regressed",
      "3:inconclusive, or no valid baseline",
      "5:a benchmark of the candidate failed or is missing, or the command failed"
    },
    footer = {
      "",
      "Example: ackmark run gate --against origin/main --out run && ackmark gate run",
      "         ackmark gate --baseline baselines/ run --junit gate.xml",
      "",
      "Under GitHub Actions the result is also shown as annotations and in the step's summary.",
      "",
      "Fail the build on exit codes 1, 2 and 5. Treat exit code 3 as a warning: it does not rule"
          + " out a regression."
    })
final class GateCommand extends AckmarkCommand {
  @Mixin private ComparisonOptions options;
  @Mixin private CiOptions surfaces;

  @Parameters(paramLabel = "RUN", description = "The directory of the run to check.")
  private Path run;

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Compare the run with the baselines in this directory (see ackmark baseline); without"
              + " this option, the builds measured within the run are compared.")
  private Path baselines;

  @Option(
      names = "--name",
      defaultValue = BaselineCommand.MAIN,
      description =
          "Name of the baseline for the run's machine and profile (default: ${DEFAULT-VALUE}).")
  private String name;

  @Option(
      names = "--advisory",
      description = "Print the verdict, but exit with code 0 for any verdict.")
  private boolean advisory;

  @Override
  protected ExitCode run() {
    GateResult result;
    try {
      result = judged(StoredRun.read(run));
    } catch (ResultsException | UsageException e) {
      // otherwise CI would report the previous build's result for this build
      surfaces.show(GateResult.failed("gate", null, e.getMessage()), System.getenv(), terminal);
      throw e;
    }
    show(result);
    ExitCode code = ComparisonOptions.exitCode(result.outcome());
    return advisory ? ExitCode.OK : code;
  }

  private GateResult judged(StoredRun candidate) {
    String profile = candidate.run().profileName();
    if (baselines == null) {
      requireArms(candidate);
      return GateResult.of(
          profile, candidate.environment(), options.comparisons().arms(candidate, options.arm));
    }
    Baseline baseline = new BaselineStore(baselines).of(candidate, name).orElse(null);
    String problem = problem(baseline, candidate);
    if (problem == null) {
      return GateResult.of(
          profile,
          candidate.environment(),
          List.of(options.comparisons().runs(baseline.runs(), List.of(candidate))));
    }
    return candidate
        .failure()
        .map(why -> GateResult.failed(profile, candidate.environment(), why + "; " + problem))
        .orElseGet(() -> GateResult.unable(profile, candidate.environment(), problem));
  }

  private static void requireArms(StoredRun candidate) {
    if (candidate.run().arms() == null || candidate.run().arms().isEmpty()) {
      throw new UsageException(
          "run %s measured only one build; compare it with stored runs using --baseline DIR, or measure two builds with run --against"
              .formatted(candidate.run().id()));
    }
  }

  private void show(GateResult result) {
    if (result.problem() != null) {
      terminal.error(result.problem());
    } else {
      options.show(result.comparisons(), terminal);
    }
    surfaces.show(result, System.getenv(), terminal);
    if (result.problem() == null) {
      options.write(result.comparisons(), run, terminal);
    }
  }

  /** Returns why the baseline can't be used, or null if it can. */
  private String problem(Baseline baseline, StoredRun candidate) {
    if (baseline == null) {
      return "there is no baseline '%s' in %s for this machine (%s) and profile (%s %s); add a run with ackmark baseline promote"
          .formatted(
              name,
              baselines,
              candidate.environment().fingerprint(),
              candidate.run().profileName(),
              candidate.profileHash());
    }
    Instant now = Instant.now();
    return baseline.state(now) == Baseline.State.VALID
        ? null
        : "the baseline " + baseline.sentence(now);
  }
}
