package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Caches the file listing ({@link Snapshot}) of each post-crash disk image, so that the analysis of
 * a failed crash test mounts an image only once to list its files. Not thread-safe.
 */
final class Snapshots {
  /** The number of states after which no more earlier ones are mounted, to bound the time. */
  private static final int MAX_STATES = 40;

  private final Map<Crash, Optional<Snapshot>> taken = new HashMap<>();
  private final Predicate<String> examined;

  /** Creates snapshots that include the content of the given files. */
  Snapshots(Predicate<String> examined) {
    this.examined = examined;
  }

  /** Returns the files of a state; nothing if it can't be mounted. */
  Optional<Snapshot> of(Crash crash) throws IOException {
    if (!taken.containsKey(crash)) {
      taken.put(crash, crash.mount(this::read));
    }
    return taken.get(crash);
  }

  Snapshot read(Path directory) throws IOException {
    return Snapshot.of(directory, examined);
  }

  /** Returns the files on the device at a time; nothing if too many states were mounted. */
  Optional<Snapshot> before(Crash crash, long atNs) throws IOException {
    Crash earlier = crash.at(atNs);
    return taken.size() < MAX_STATES || taken.containsKey(earlier) ? of(earlier) : Optional.empty();
  }
}
