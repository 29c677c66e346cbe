package org.ackmark.bench.subject;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * Specifies which log a benchmark JVM must open, and where it must write the latency histograms. To
 * query the properties of the log, use {@link #spec} rather than the fields. Immutable.
 *
 * @param options the variant and settings of a built-in log; for any other log, the placeholder
 *     that {@link #storedOptions} returns
 * @param foreignLog the provider name of a third-party log; null for a built-in log
 * @param directory an existing directory, whose subdirectory {@code log} holds the log's files
 * @param recordBytes the payload size of a log record, or the size of a value in a key-value store
 * @param replication the replication settings; null if the log is not replicated
 * @param hosts the hosts of the replicas; null if all replicas run on this machine
 * @param runDirectory directory for histogram files; null for none
 * @param histogram base name of the histogram files
 */
public record MeasuredLog(
    WalOptions options,
    String foreignLog,
    String directory,
    int recordBytes,
    Replication replication,
    Hosts hosts,
    String runDirectory,
    String histogram) {
  /**
   * Returns what a JVM needs to open a log.
   *
   * @param hosts null if the replicas run on this machine
   * @param run directory for histogram files; null for none
   */
  public static MeasuredLog of(
      LogSpec log, Path folder, int recordBytes, Hosts hosts, Path run, String histogram) {
    return new MeasuredLog(
        storedOptions(log),
        log.provider().map(LogProvider::name).orElse(null),
        folder.toString(),
        recordBytes,
        log.replication().orElse(null),
        hosts,
        run == null ? null : run.toAbsolutePath().toString(),
        histogram);
  }

  /**
   * Returns the options of a log. A third-party log or an engine has none, and gets those of the
   * most similar variant. They count in the hash of a profile, by which its baseline is found.
   */
  public static WalOptions storedOptions(LogSpec log) {
    return log.options()
        .orElseGet(() -> WalOptions.of(log.syncs() ? Variant.GROUP : Variant.BUFFERED));
  }

  /**
   * Returns the log. A built-in one has the name of its variant.
   *
   * @throws IllegalArgumentException if no plugin provides the third-party log
   */
  public LogSpec spec() {
    if (foreignLog != null) {
      return Logs.required(foreignLog);
    }
    return replication != null && replication.onEngine()
        ? LogSpec.ofEngine(replication)
        : LogSpec.of(options).on(Optional.ofNullable(replication));
  }

  /** Returns the directory of the log, or of all logs of its replicas. */
  public Path folder() {
    return Path.of(directory).resolve("log");
  }

  /** Returns this log, or several like it in directories below its {@link #folder}. */
  public List<MeasuredLog> shards(int count) {
    return LogFiles.shardDirectories(Path.of(directory), count).stream()
        .map(it ->
            new MeasuredLog(
                options,
                foreignLog,
                it.toString(),
                recordBytes,
                replication,
                hosts,
                runDirectory,
                histogram))
        .toList();
  }

  /** Returns the directory of the only log, or of the leader's. */
  public Path ownFolder() {
    return replication == null ? folder() : Replicas.folders(folder(), 1).getFirst();
  }

  /** Writes the histogram files of an iteration, unless there are none. */
  public void writeHistograms(List<LatencyInterval> intervals) {
    if (runDirectory != null && !intervals.isEmpty()) {
      RunDirectory.open(Path.of(runDirectory)).writeHistograms(histogram, intervals);
    }
  }
}
