package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.Guarantee;

/**
 * Opens logs of one kind. Its name is listed in {@code
 * META-INF/services/org.ackmark.wal.spi.LogProvider}, and it has a public constructor without
 * arguments.
 */
public interface LogProvider {
  /**
   * The name in tables, and for {@code --variant} and {@code --log}. It must differ from those of
   * the built-in variants and of other providers, and contain no slash.
   */
  String name();

  /**
   * What a record survives once {@link ForeignLog#await} has returned for it. The crash lab checks
   * this claim.
   */
  Guarantee guarantee();

  /**
   * Opens the log in a directory that is empty or was used by this log before. For logs that make
   * their files beforehand, a benchmark sets the system property {@code ackmark.expectedBytes} to
   * the bytes of records that it will append at most, and {@code ackmark.likelyBytes} to how many
   * are worth preparing for. An open load sets only the second.
   */
  ForeignLog open(Path directory) throws IOException;

  /**
   * The release of the log, such as {@code 2.57.0}. Without one, tables name a hash of its code.
   */
  default Optional<String> version() {
    return Optional.empty();
  }

  /**
   * The same log with other settings, each with a name and a guarantee of its own. They are
   * measured only when {@code --log} names them.
   */
  default List<LogProvider> otherSettings() {
    return List.of();
  }

  /**
   * The same log with the same guarantee, in settings that may be faster for some number of
   * writers. Each has a name of its own, for {@code --log}. A profile with {@code finalists} tries
   * them all, and measures the fastest again.
   */
  default List<LogProvider> tunings() {
    return List.of();
  }

  /** The settings that differ from the log's defaults, in the words of its manual. */
  default Optional<String> settings() {
    return Optional.empty();
  }

  /** What the adapter does that the log does not do itself, such as grouping commits. */
  default Optional<String> adapterWork() {
    return Optional.empty();
  }

  /**
   * Whether this log only checks the measurement. A control is measured only when {@code --log}
   * names it, and is nobody's rival.
   */
  default boolean isControl() {
    return false;
  }
}
