package org.ackmark.bench.subject;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * Describes to a benchmark JVM which log to open and where to write the latency histograms. Other
 * Ackmark builds parse this record as JSON, so its fields must not change. Use {@link #spec} for
 * the log's properties. Immutable.
 *
 * @param options the log's variant and settings; {@link #storedOptions} for other logs
 * @param foreignLog name of the provider of a third-party log; null for a variant
 * @param directory location of the files, which must exist; the log is in its subdirectory {@code
 *     log}
 * @param recordBytes size of a record's payload, or of a key's value
 * @param replication replication of the log or store; null for a single one
 * @param hosts hosts of its replicas; null if they run on this machine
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
   * Returns the options that released formats hold for a log: this record, and the profile of a
   * stored run. They require options of every log. A third-party log or an engine gets those of the
   * most similar variant, from which a released build derives the level.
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
