package org.ackmark.bench.command;

import picocli.CommandLine.Option;

/** The option that names the default placement: replicas in one process, connected by TCP. */
public final class LoopbackOption {

  static final String NAME = "--loopback";

  @Option(
      names = NAME,
      description =
          "Run the replicas in one process, connected by TCP over loopback (the default).")
  private boolean given;

  /** Returns whether it was given, and refuses it beside an option that places the replicas. */
  public boolean applies(TypedOptions typed) {
    if (given) {
      typed.refuse(
          "and " + NAME + " both place the replicas: use one",
          "--processes",
          "--namespaces",
          "--ssh",
          "--hosts",
          "--zones");
    }
    return given;
  }
}
