package org.ackmark.bench.subject;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.wal.spi.LogProvider;

/** Finds the third-party logs that plugins provide. */
public final class Logs {
  /**
   * The system property for logs that make their files beforehand; see {@link LogProvider#open}.
   */
  public static final String LIKELY_BYTES = "ackmark.likelyBytes";

  /** The system property with the maximum number of bytes that such a log will be given. */
  public static final String EXPECTED_BYTES = "ackmark.expectedBytes";

  private Logs() {}

  /** Returns the third-party logs whose classes this program can load, in all their settings. */
  public static List<LogProvider> foreign() {
    return providers()
        .flatMap(log -> Stream.of(List.of(log), log.otherSettings(), log.tunings()))
        .flatMap(List::stream)
        .toList();
  }

  private static Stream<LogProvider> providers() {
    return ServiceLoader.load(LogProvider.class, ClassPath.loader()).stream()
        .map(ServiceLoader.Provider::get);
  }

  /**
   * Returns the third-party logs in the jars and directories that were added to the class path,
   * without their other settings and without controls.
   */
  public static List<LogProvider> added() {
    return providers()
        .filter(log -> ClassPath.isAdded(log.getClass()) && !log.isControl())
        .toList();
  }

  public static Optional<LogProvider> foreign(String name) {
    return foreign().stream().filter(p -> p.name().equals(name)).findFirst();
  }

  /**
   * Returns the third-party log of that name.
   *
   * @throws IllegalArgumentException if no plugin provides it
   */
  public static LogSpec required(String name) {
    return LogSpec.of(
        foreign(name)
            .orElseThrow(() -> new IllegalArgumentException("no provider of log=" + name)));
  }
}
