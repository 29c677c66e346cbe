package org.ackmark.bench.session;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.results.model.BackgroundPlace;

/**
 * The options common to all benchmark runs that save their results: the work and result
 * directories, and the strictness of the environment checks. Immutable.
 *
 * @param secondDirectory a directory for background I/O, perhaps on another disk; empty for none
 * @param out directory for the results; empty for a new directory in the default place
 * @param resume directory of a stopped run to continue; empty for a new run
 * @param source the nodes of replicas on other machines
 * @param strict whether warnings from the environment checks prevent the run
 * @param allowBusy whether a busy disk only causes a warning
 * @param command the command line as it was typed
 * @param privateOptions the parts of it that the results must not hold
 */
@RecordBuilder
public record SessionOptions(
    Path directory,
    Optional<Path> secondDirectory,
    Optional<Path> out,
    Optional<Path> resume,
    HostSource source,
    boolean strict,
    boolean allowBusy,
    List<String> command,
    PrivateOptions privateOptions)
    implements SessionOptionsBuilder.With {
  public SessionOptions {
    command = List.copyOf(command);
  }

  /** Returns the places in which background I/O is compared. */
  public List<BackgroundPlace> backgroundPlaces() {
    return List.of(BackgroundPlace.values()).subList(0, secondDirectory.isPresent() ? 3 : 2);
  }

  /** Returns the other hosts. Those of {@code --ssh} have addresses only during the run. */
  public Optional<Hosts> hosts() {
    return source.hosts();
  }

  /** Returns options for a new run in a directory, with the results in the default place. */
  public static SessionOptions in(Path directory) {
    return SessionOptionsBuilder.builder()
        .directory(directory)
        .source(HostSource.listed(Optional.empty()))
        .command(List.of())
        .privateOptions(PrivateOptions.NONE)
        .build();
  }

  /** Returns a random seed of 53 bits, because JavaScript tools would round larger numbers. */
  public static long newSeed() {
    return ThreadLocalRandom.current().nextLong(1L << 53);
  }
}
