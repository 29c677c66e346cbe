package org.ackmark.bench.command;

import picocli.CommandLine.Option;

/** The option that puts TCP between replicas in one process. */
public final class LoopbackOption {

  static final String NAME = "--loopback";

  @Option(
      names = NAME,
      description =
          "Keep the replicas in one process, but connect them by TCP, as run tradeoffs does.")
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
