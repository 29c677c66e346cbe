package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.process.Folders;
import org.ackmark.bench.replicas.Placement;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.wal.WalOptions;

/** The files of a log in the measured directory: their folder, their size and their preparation. */
public record LogFiles(LogSpec log) {
  /** Returns the name of a folder that is shared by logs that can recycle each other's files. */
  public String folderName() {
    String kind = log.recycles() ? "recycled-" + options().segmentBytes() : "fresh";
    return log.replication().isPresent() ? kind + "-replicas" : kind;
  }

  /** Returns the disk space in bytes that is needed here if each log writes {@code logBytes}. */
  public long neededBytes(long logBytes) {
    if (log.fileMethod().isPresent()) {
      return replicasHere() * SegmentStock.bytes(options(), logBytes);
    }
    long paddingBytes = log.provider().isPresent() ? logBytes / 4 : 0; // of preallocated files
    return log.hasFiles() ? replicasHere() * (logBytes + paddingBytes) : 0;
  }

  /**
   * Prepares a folder for a new log of up to {@code logBytes}. Deletes everything in it but
   * segments that can be recycled, adds the missing ones, and reads them into the page cache unless
   * the log bypasses it. Returns the log with room for its spare segments in its options.
   */
  public LogSpec prepare(Path folder, long logBytes) throws IOException {
    Path own = folder.resolve("log");
    try (var entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        if (!log.recycles() || !entry.equals(own)) {
          Folders.delete(entry);
        }
      }
    }
    if (log.fileMethod().isEmpty()) {
      return log;
    }
    if (log.recycles()) {
      fillStocks(own, logBytes);
    }
    WalOptions stocked = new SegmentStock(own, options(), logBytes).options();
    return new BuiltInLog(log.name(), stocked, log.replication());
  }

  private void fillStocks(Path own, long logBytes) throws IOException {
    List<Path> folders =
        log.replication().isPresent() ? Replicas.folders(own, replicasHere()) : List.of(own);
    for (Path each : folders) {
      SegmentStock stock = new SegmentStock(each, options(), logBytes);
      stock.prepare();
      if (!log.fileMethod().orElseThrow().direct()) {
        stock.warmCache();
      }
    }
  }

  private int replicasHere() {
    boolean remote = log.replication().filter(on -> on.placement() == Placement.HOSTS).isPresent();
    return remote ? 1 : log.replicas();
  }

  private WalOptions options() {
    return log.options().orElseThrow();
  }
}
