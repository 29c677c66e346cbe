package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.results.Point;
import org.ackmark.results.baseline.BaselineGate;
import org.ackmark.results.baseline.BaselineStore;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import picocli.CommandLine.Option;

/** The options with which {@code ackmark gate} compares a run with stored runs. */
final class BaselineOptions {
  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Compare the run with the baselines in this directory (see ackmark baseline), or with"
              + " these results of JMH; without this option, the builds measured within the run"
              + " are compared.")
  private Path baselines;

  @Option(
      names = "--name",
      defaultValue = BaselineGate.MAIN,
      description =
          "Name of the baseline for the run's machine and profile (default: ${DEFAULT-VALUE}).")
  private String name;

  boolean given() {
    return baselines != null;
  }

  List<Point> earlierPoints(StoredRun candidate) {
    return given() && Files.isDirectory(baselines)
        ? new BaselineStore(baselines).latestPoints(candidate, name)
        : List.of();
  }

  GateResult judge(StoredRun candidate, Comparisons comparisons) {
    // A missing directory is normal in the first night, but a missing file is a mistake.
    if (Files.isDirectory(baselines)
        ? candidate.fromJmh() && holdsOnlyJmh()
        : Files.exists(baselines) || baselines.toString().matches(".*\\.(json|s?csv)")) {
      Comparison files = comparisons.runs(StoredRun.oneOrAllUnder(baselines), List.of(candidate));
      return GateResult.of(candidate.run().profileName(), candidate.environment(), List.of(files));
    }
    return new BaselineGate(new BaselineStore(baselines), name, comparisons.options())
        .judge(candidate, comparisons.margins(candidate), Instant.now());
  }

  /** Any other subdirectory may be a baseline, which a stray file must not replace. */
  private boolean holdsOnlyJmh() {
    List<Path> below = RunDirectory.entries(baselines, Files::isDirectory);
    return below.isEmpty() ? StoredRun.isJmh(baselines) : below.stream().allMatch(StoredRun::isJmh);
  }
}
