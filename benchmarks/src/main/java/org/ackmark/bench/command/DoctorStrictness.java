package org.ackmark.bench.command;

import picocli.CommandLine.Option;

/** The options that decide when the doctor refuses to measure. */
public final class DoctorStrictness {
  @Option(names = "--strict", description = "Refuse to measure if the doctor has warnings.")
  public boolean strict;

  @Option(names = "--allow-busy", description = "Only warn if other processes use the disk.")
  public boolean allowBusy;

  /** Also sets each option that is set in {@code others}. */
  public void add(DoctorStrictness others) {
    strict |= others.strict;
    allowBusy |= others.allowBusy;
  }
}
