package org.ackmark.bench.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;

/**
 * Locates the optional module that benchmarks third-party logs. The module contains an adapter for
 * each log, and the benchmark profiles {@code peers} and {@code stores}. The {@code ackmark}
 * launcher script builds the module when the user runs one of them.
 *
 * @param profile the path of the profile
 * @param logs the directory of the adapter jars
 */
record Peers(String profile, Path logs) {
  private static final String NAME = "peers";
  private static final String STORES = "stores";

  /**
   * Returns the module if the profile is one of its own.
   *
   * @throws UsageException if the module is not built
   */
  static Optional<Peers> asked(String profile) {
    if (!NAME.equals(profile) && !STORES.equals(profile)) {
      return Optional.empty();
    }
    String missing =
        "the third-party log adapters are not built; run ./ackmark run %s in a source checkout (requires Maven)"
            .formatted(profile);
    return Optional.of(built(profile).orElseThrow(() -> new UsageException(missing)));
  }

  /** Returns the module if it has been built in this checkout. */
  static Optional<Peers> built() {
    return built(NAME);
  }

  private static Optional<Peers> built(String profile) {
    return Checkout.root()
        .map(root -> root.resolve("benchmarks").resolve(NAME))
        .map(part ->
            new Peers(
                part.resolve(profile + ".yaml").toString(), part.resolve("target/launcher/lib")))
        .filter(peers -> Files.isDirectory(peers.logs));
  }
}
