package org.ackmark.bench.analysis;

import picocli.CommandLine.Option;

/** The option of commands that repeat the gate's judgement of a baseline. */
final class GateMarginOption {
  @Option(
      names = "--margin",
      paramLabel = "PERCENT",
      description = "The gate's margin, which decides what fails.")
  private String margin;

  boolean given() {
    return margin != null;
  }

  MarginChoice choice() {
    return new MarginChoice(margin);
  }
}
