package org.ackmark.bench.analysis;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of commands that repeat the gate's judgement of a baseline. */
final class GateMarginOptions {
  @Option(
      names = "--margin",
      paramLabel = "PERCENT",
      description = "The gate's margin, which decides what fails.")
  private String margin;

  @Option(names = "--calibration", description = "The gate's calibration file.")
  private Path calibration;

  boolean given() {
    return margin != null || calibration != null;
  }

  Comparisons comparisons() {
    return new Comparisons(margin, calibration);
  }
}
