package org.ackmark.bench.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;

/**
 * The logs of other projects, which are an optional part of a checkout, with a profile of their
 * own. The command {@code ackmark} builds them when that profile is asked for.
 *
 * @param profile the path of the profile
 * @param logs the folder of their jars
 */
record Peers(String profile, Path logs) {
  private static final String NAME = "peers";

  /**
   * Returns them if a profile has their name.
   *
   * @throws UsageException if they are not there
   */
  static Optional<Peers> asked(String profile) {
    return NAME.equals(profile) ? Optional.of(required()) : Optional.empty();
  }

  /** Returns them if this is a checkout in which they were built. */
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
                "the logs of other projects are not built here: call ./ackmark run peers in a"
                    + " checkout, which needs Maven"));
  }
}
