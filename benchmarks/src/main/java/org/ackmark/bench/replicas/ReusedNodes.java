package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.replicas.node.Namespace;
import org.ackmark.bench.replicas.spec.Link;

/**
 * Caches replica node processes between measurements, so that their JIT-compiled code is reused.
 * The cache is static because JMH passes no objects to a benchmark. The nodes exit with this JVM.
 * Thread-safe.
 */
public final class ReusedNodes {
  /** The system property that is true in a JVM that makes one measurement after another. */
  public static final String PROPERTY = "ackmark.keepNodes";

  private static OwnNodes nodes; // null until the first measurement
  private static Place place;

  private ReusedNodes() {}

  private record Place(Path directory, Optional<Long> bandwidth) {}

  /** Removes the network namespaces that the kept nodes of a killed JVM have left behind. */
  public static void removeLeftovers(long jvmPid) throws IOException {
    Namespace.removeThoseOf(jvmPid);
  }

  static boolean wanted() {
    return Boolean.getBoolean(PROPERTY);
  }

  /**
   * Returns the cached nodes; initially empty.
   *
   * @param link the link to their network namespaces; null if they have none
   * @throws IOException if nodes cached for another directory or bandwidth can't be stopped
   */
  static synchronized OwnNodes in(Path directory, Link link) throws IOException {
    var asked = new Place(directory, Optional.ofNullable(link).map(Link::bandwidthBytesPerSecond));
    if (!asked.equals(place)) {
      try (OwnNodes _ = nodes) {
        nodes = new OwnNodes(true);
        place = asked;
      }
    }
    return nodes;
  }
}
