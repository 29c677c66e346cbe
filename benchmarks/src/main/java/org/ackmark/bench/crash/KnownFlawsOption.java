package org.ackmark.bench.crash;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.crash.lab.FailureGroups;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Option;

/** The option {@code --known-flaws}, which accepts groups of a third-party log's failures. */
public final class KnownFlawsOption {
  private static final String NAME = "--known-flaws";

  @Option(
      names = NAME,
      paramLabel = "FILE",
      description =
          "Accept the groups of failures of your log that this file names, one on each line.")
  private Path file;

  /** Returns the names in the file; none without one. */
  public Set<String> read(TypedOptions typed, List<LogProvider> logs) {
    if (logs.isEmpty()) {
      typed.refuse("applies only to a third-party log; add --log-path, or remove it", NAME);
    }
    return file == null ? Set.of() : FailureGroups.read(file);
  }
}
