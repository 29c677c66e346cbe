package org.ackmark.bench.command;

import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Protocol;
import picocli.CommandLine.Option;

/**
 * The {@code --engine} option, which selects a third-party replication engine (Apache Ratis)
 * instead of Ackmark's own replication.
 */
public final class EngineOption {
  @Option(names = "--engine", description = "Replicate with this engine: ratis (Apache Ratis).")
  private String name;

  /** Returns the protocol of the engine; empty if none was named. */
  public Optional<Protocol> protocol() {
    if (name != null && !Protocol.RATIS.label().equals(name)) {
      throw new UsageException("--engine is '" + name + "', must be ratis");
    }
    return Optional.ofNullable(name).map(_ -> Protocol.RATIS);
  }
}
