package org.ackmark.bench.subject;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.replicas.Hosts;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalOptions;

/**
 * The log that a JVM puts under load, and where its histograms belong. Immutable.
 *
 * @param options the log's variant and settings; ignored for a foreign log
 * @param foreignLog name of the provider of a foreign log; null for a variant
 * @param directory folder for the files, which must exist; the log is in its folder {@code log}
 * @param recordBytes size of a record's payload, or of a key's value
 * @param replication replication of the log or store; null for a single one
 * @param hosts hosts of its replicas; null if they run on this machine
 * @param runDirectory folder for histogram files; null for none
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
  /** Returns the folder of the log, or of all logs of its replicas. */
  public Path folder() {
    return Path.of(directory).resolve("log");
  }

  /** Returns the folder of the only log, or of the leader's. */
  public Path ownFolder() {
    return replication == null ? folder() : Replicas.folders(folder(), 1).getFirst();
  }

  /** Writes the histogram files of an iteration, unless there are none. */
  public void writeHistograms(List<LatencyInterval> intervals) {
    if (runDirectory != null && !intervals.isEmpty()) {
      RunDirectory.open(Path.of(runDirectory)).writeHistograms(histogram, intervals);
    }
  }

  public Level level() {
    return replication == null ? options.variant().level() : replication.quorum().level();
  }
}
