package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Readings;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.spi.LogProvider;

/**
 * Describes the log under test: a built-in variant with its options, a third-party log from a
 * plugin, or the log of a replication engine (Apache Ratis or etcd). Includes the replication
 * settings, because they affect the label, durability guarantee and acknowledgement level.
 * Replication is optional for built-in logs, unsupported for plugins, and required for engines.
 * Immutable.
 */
public sealed interface LogSpec permits BuiltInLog, PluginLog, EngineLog {
  /** The name of Apache Ratis in profiles and results. No other log may have it. */
  String RATIS = "ratis";

  /** Returns a single built-in log with the name of its variant. */
  static LogSpec of(WalOptions options) {
    return of(options.variant().label(), options);
  }

  /** Returns a single built-in log. The name distinguishes several settings of one variant. */
  static LogSpec of(String name, WalOptions options) {
    return new BuiltInLog(name, options, Optional.empty(), 1);
  }

  /** Returns the third-party log of a plugin. */
  static LogSpec of(LogProvider provider) {
    return new PluginLog(provider, Optional.empty(), false, 1);
  }

  /** Returns a third-party log whose puts go to Ackmark's store, even if it has one of its own. */
  static LogSpec underCoreStore(LogProvider provider) {
    return new PluginLog(provider, Optional.empty(), true, 1);
  }

  /** Returns a third-party log as it is planned for a build that lacks it. */
  static LogSpec missing(LogProvider provider, String why) {
    return new PluginLog(provider, Optional.of(why), false, 1);
  }

  /**
   * Returns the log of Apache Ratis or etcd, with the name of its protocol.
   *
   * @throws IllegalArgumentException if the replication has another protocol
   */
  static LogSpec ofEngine(Replication replication) {
    return new EngineLog(replication);
  }

  /** Converts a guarantee of the library to that of results, which do not depend on the library. */
  static Guarantee inResults(org.ackmark.wal.Guarantee guarantee) {
    return Guarantee.valueOf(guarantee.name());
  }

  /** Returns the name in profiles and results, without the replication. */
  String name();

  /**
   * Returns the name with its shards or replication, such as {@code group
   * log-3-2-2-synced-processes}.
   */
  default String label() {
    return name()
        + replication()
            .map(on -> " " + on.label())
            .orElse(shards() == 1 ? "" : " on " + shards() + " shards");
  }

  /** Returns the variant and its settings; empty unless the log is built in. */
  default Optional<WalOptions> options() {
    return Optional.empty();
  }

  /** Returns the provider of a third-party log; empty for other logs. */
  default Optional<LogProvider> provider() {
    return Optional.empty();
  }

  /** Returns the replication; empty for a single log. */
  default Optional<Replication> replication() {
    return Optional.empty();
  }

  /**
   * Returns this log with that replication.
   *
   * @throws IllegalArgumentException if the log can't be replicated in that way
   */
  LogSpec on(Optional<Replication> replication);

  /** Returns how many independent logs of this kind share the load. Loss limits hold for each. */
  default int shards() {
    return 1;
  }

  /** Returns so many logs with the same settings. {@link Sharding} also checks and adapts them. */
  LogSpec onShards(int shards);

  /** Returns the number of replicas; 1 for a single log. */
  default int replicas() {
    return replication().map(on -> on.quorum().n()).orElse(1);
  }

  /** Returns what an acknowledged record survives if the crash hits all replicas at once. */
  org.ackmark.wal.Guarantee walGuarantee();

  /** Returns {@link #walGuarantee} as results store it. */
  default Guarantee guarantee() {
    return inResults(walGuarantee());
  }

  /** Returns the limit that the log states for crashes that its guarantee does not cover. */
  default LossBound lossWindow() {
    return LossBound.ANYTHING;
  }

  /** Returns the most that the log may lose, by its own account, if all replicas crash at once. */
  default LossBound mayLose(CrashClass crash) {
    return LossBound.promised(guarantee(), lossWindow(), crash);
  }

  /** Returns the level at which the log acknowledges. */
  Level level();

  /** Returns whether the log may sync while it is written, so that the disk affects its speed. */
  boolean syncs();

  /** Returns whether a built-in log writes files, but syncs them only if its caller asks. */
  default boolean syncsOnlyOnRequest() {
    return fileMethod().isPresent() && !syncs();
  }

  /**
   * Returns whether it syncs in the background, but may leave more unsynced than by default. A
   * short window could then end before the disk has seen its writes.
   */
  default boolean defersSyncs() {
    return level() != Level.SYNCED
        && options()
            .filter(it ->
                it.variant().policy() == Variant.Policy.INTERVAL
                    && it.lagBytes() > WalOptions.of(it.variant()).lagBytes())
            .isPresent();
  }

  /** Returns whether the log has files. Only the variant {@code memory} has none. */
  default boolean hasFiles() {
    return true;
  }

  /** Returns how the log's bytes become durable; empty if it has no files or opens them itself. */
  default Optional<FileMethod> fileMethod() {
    return options().map(options -> options.variant().fileMethod());
  }

  /** Returns whether it is a third-party log that keeps all its records. */
  default boolean grows() {
    return provider().filter(it -> !it.removesRecords()).isPresent();
  }

  /** Returns whether the log reuses segments that were filled before it is opened. */
  default boolean recycles() {
    return fileMethod().isPresent()
        && options().orElseThrow().preallocation() == Preallocation.RECYCLED;
  }

  /** Returns what this machine lacks to run the log, as a sentence; empty if it lacks nothing. */
  default Optional<String> missing() {
    return Optional.empty();
  }

  /** Returns the settings that an observation stores. */
  Parameters knobs();

  /** Returns the settings that an observation of its store stores. */
  default Parameters storeKnobs() {
    return knobs();
  }

  /**
   * Removes the costs that this log does not count. Only built-in logs count their writes. If a
   * third-party log does not count its syncs either, the device's flushes replace them.
   */
  default void keepCounted(Readings readings) {
    if (options().isEmpty()) {
      readings.put(Metric.WRITES_PER_COMMIT, null).put(Metric.BYTES_PER_COMMIT, null);
    }
    if (provider().isPresent() && readings.count(Metric.SYNCS) == 0) {
      readings.put(Metric.SYNCS_PER_COMMIT, readings.get(Metric.DEVICE_FLUSHES_PER_COMMIT));
    }
  }

  /**
   * Returns how crash results name one replica's log; empty for an engine, which is never crashed.
   */
  Optional<CrashedLog> crashedLog();

  /** Returns the hash of its code; empty for an engine. */
  default Optional<String> codeVersion() {
    return crashedLog().map(CrashedLog::codeVersion);
  }

  /**
   * Opens a single log in a directory, and blocks while it recovers. A third-party log does not use
   * {@code disks}. {@link OpenedLog} also opens replicated logs.
   *
   * @throws IllegalStateException if the log is replicated
   */
  Wal open(Path folder, Disks disks) throws IOException;
}
