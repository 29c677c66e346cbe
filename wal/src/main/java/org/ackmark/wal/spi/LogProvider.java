package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.Guarantee;

/**
 * The service provider interface for plugging in a third-party log. An implementation must be
 * listed in {@code META-INF/services/org.ackmark.wal.spi.LogProvider} and have a public no-argument
 * constructor.
 */
public interface LogProvider {
  /**
   * The name in tables, and for {@code --variant} and {@code --log}. It must differ from those of
   * the built-in variants and of other providers, and contain no slash.
   */
  String name();

  /**
   * Returns the durability guarantee for a record once {@link ForeignLog#await} has returned. Crash
   * tests verify this claim.
   */
  Guarantee guarantee();

  /**
   * Returns the longest time from the oldest acknowledgement to the newest that the log can lose in
   * a crash beyond its {@link #guarantee}; empty for no limit. It must be positive and at most a
   * minute. Crash tests verify this claim.
   */
  default Optional<Duration> lossWindow() {
    return Optional.empty();
  }

  /** Returns whether benchmarks and crash tests may call {@link ForeignLog#removeBefore}. */
  default boolean removesRecords() {
    return false;
  }

  /**
   * Returns whether several logs of this provider may be open in one JVM at once, each in its own
   * directory, as {@code --shards} needs. Each of the {@link #otherSettings} and {@link #tunings}
   * answers for itself.
   */
  default boolean allowsSeveralInstances() {
    return false;
  }

  /**
   * Opens the log in a directory that is empty or was used by this log before. For logs that
   * preallocate files, benchmarks set two system properties: {@code ackmark.expectedBytes} is the
   * maximum number of record bytes that will be appended, and {@code ackmark.likelyBytes} is the
   * amount worth preallocating. Open-loop load tests set only the second.
   */
  ForeignLog open(Path directory) throws IOException;

  /**
   * Opens the log for a crash test, which is much quicker if the log rolls to a new segment after
   * about {@code segmentBytes}. A log may ignore that size or use its smallest, but must otherwise
   * work as with {@link #open(Path)}.
   */
  default ForeignLog open(Path directory, long segmentBytes) throws IOException {
    return open(directory);
  }

  /**
   * Returns the log's version, such as {@code 2.57.0}. If empty, tables show a hash of its code.
   */
  default Optional<String> version() {
    return Optional.empty();
  }

  /**
   * Returns alternative configurations of this log, each with a name and a guarantee of its own.
   * They are tried by {@code tune}, and otherwise measured only when {@code --log} names them.
   */
  default List<LogProvider> otherSettings() {
    return List.of();
  }

  /**
   * Returns configurations with the same guarantee that may be faster for some number of writers.
   * Each has a name of its own, for {@code --log}. A profile with {@code finalists} tries them all,
   * and measures the fastest again. So does {@code tune}.
   */
  default List<LogProvider> tunings() {
    return List.of();
  }

  /** The settings that differ from the log's defaults, named as in its manual. */
  default Optional<String> settings() {
    return Optional.empty();
  }

  /** Describes the work that the adapter adds to the log, such as grouping commits. */
  default Optional<String> adapterWork() {
    return Optional.empty();
  }

  /** Returns the project's key-value store; empty if it takes part only in benchmarks of logs. */
  default Optional<StoreProvider> store() {
    return Optional.empty();
  }

  /**
   * Returns whether this log is an experimental control that only validates the measurement. A
   * control is measured only when {@code --log} names it, and is not treated as a competing
   * third-party log.
   */
  default boolean isControl() {
    return false;
  }
}
