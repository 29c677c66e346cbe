package org.ackmark.bench.command;

import picocli.CommandLine.Option;

/**
 * Command-line options that control which findings of the environment checks ({@code ackmark
 * doctor}) prevent a measurement.
 */
public final class DoctorStrictness {
  @Option(
      names = "--strict",
      description = "Refuse to measure if the environment checks report warnings.")
  public boolean strict;

  @Option(
      names = "--allow-busy",
      description = "If other processes use the disk, print a warning and measure anyway.")
  public boolean allowBusy;
}
