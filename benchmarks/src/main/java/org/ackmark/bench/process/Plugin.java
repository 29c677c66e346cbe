package org.ackmark.bench.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The jars and directories of one class loader for third-party logs. All paths are absolute.
 * Immutable.
 *
 * @param own the places that name its logs, and their libraries, in the order of the search
 * @param borrowed places of other plugins, which are searched for what {@code own} lacks
 */
public record Plugin(List<Path> own, List<Path> borrowed) {
  public Plugin {
    own = own.stream().map(Path::toAbsolutePath).toList();
    borrowed = borrowed.stream().map(Path::toAbsolutePath).toList();
  }

  /** Returns all places, in the order of the search. */
  public List<Path> places() {
    return Stream.concat(own.stream(), borrowed.stream()).distinct().toList();
  }
}
