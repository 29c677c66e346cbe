package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.time.Instant;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.baseline.BaselineGate;
import org.ackmark.results.calibration.Calibration;
import org.ackmark.results.calibration.CalibrationFile;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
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
    return new BaselineGate(baselines, name)
        .judge(candidate, margins(comparisons, candidate), Instant.now());
  }

  private static Margins margins(Comparisons chosen, StoredRun run) {
    if (chosen.margin() != null) {
      return Margins.all(new Margin(Comparisons.percent(chosen.margin()), "--margin"));
    }
    return chosen.calibration() == null
        ? new CalibrationFile(Checkout.calibrations())
            .of(run)
            .map(Calibration::margins)
            .orElse(Margins.all(Margin.DEFAULT))
        : CalibrationFile.read(chosen.calibration(), run).margins();
  }
}
