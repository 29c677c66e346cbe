package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.results.baseline.Baseline;
import org.ackmark.results.baseline.BaselineStore;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.files.StoredRun;
import picocli.CommandLine.Option;

/** The options with which {@code ackmark gate} compares a run with stored runs. */
final class BaselineOptions {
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

  boolean given() {
    return baselines != null;
  }

  GateResult judge(StoredRun candidate, Comparisons comparisons) {
    String profile = candidate.run().profileName();
    Baseline baseline = new BaselineStore(baselines).of(candidate, name).orElse(null);
    String problem = problem(baseline, candidate);
    if (problem == null) {
      return GateResult.of(
          profile,
          candidate.environment(),
          List.of(comparisons.runs(baseline.runs(), List.of(candidate))));
    }
    return candidate
        .failure()
        .map(why -> GateResult.failed(profile, candidate.environment(), why + "; " + problem))
        .orElseGet(() -> GateResult.unable(profile, candidate.environment(), problem));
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
