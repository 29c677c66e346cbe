package org.ackmark.bench.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;

/**
 * Locates the optional module that benchmarks third-party logs. The module contains an adapter for
 * each log, and a benchmark profile named {@code peers}. The {@code ackmark} launcher script builds
 * the module when the user runs that profile.
 *
 * @param profile the path of the profile
 * @param logs the directory of the adapter jars
 */
record Peers(String profile, Path logs) {
  private static final String NAME = "peers";

  /**
   * Returns the module if the profile is {@code peers}.
   *
   * @throws UsageException if the module is not built
   */
  static Optional<Peers> asked(String profile) {
    return NAME.equals(profile) ? Optional.of(required()) : Optional.empty();
  }

  /** Returns the module if it has been built in this checkout. */
  static Optional<Peers> built() {
    return Checkout.root()
        .map(root -> root.resolve("benchmarks").resolve(NAME))
        .map(part ->
            new Peers(part.resolve("peers.yaml").toString(), part.resolve("target/launcher/lib")))
        .filter(peers -> Files.isDirectory(peers.logs));
  }

  private static Peers required() {
    return built()
        .orElseThrow(() ->
            new UsageException(
                "the third-party log adapters are not built; run ./ackmark run peers in a source"
                    + " checkout (requires Maven)"));
  }
}
