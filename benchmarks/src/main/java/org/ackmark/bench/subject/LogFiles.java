package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;

/**
 * Manages the files of a log under test: chooses their directory, prepares them, and estimates
 * their disk space and device writes.
 */
public record LogFiles(LogSpec log) {
  /** A sync writes a page or two more than its records, and often some blocks of a journal. */
  private static final double SYNC_OVERHEAD_BYTES = 32 << 10;

  /** More than a log uses whose low-water mark advances after every second segment. */
  private static final long CLEANED_BYTES = 192L << 20;

  private static final long CLEANED_SEGMENTS = 6;
  private static final long CLEANED_SHARD_SEGMENTS = 4;
  private static final long MARGIN_BYTES = 64L << 20;

  /** etcd keeps each put in its log, and in a database whose pages are only partly filled. */
  private static final long ETCD_COPIES = 3;

  /** etcd allocates the segment in use and the next one. */
  private static final long ETCD_ALLOCATED_BYTES = 128L << 20;

  /** The disk space that one measurement needs in a directory. */
  public record Need(String folder, long bytes) {}

  /**
   * Returns the disk space in bytes for successive measurements, the probe's files and a margin.
   * The files of a measurement replace those of earlier ones in the same directory.
   */
  public static long totalBytes(Stream<Need> needs, long probeBytes) {
    Map<String, Long> byFolder =
        needs.collect(Collectors.toMap(Need::folder, Need::bytes, Math::max));
    return byFolder.values().stream().mapToLong(Long::longValue).sum() + probeBytes + MARGIN_BYTES;
  }

  /** Returns the name of a directory that is shared by logs that can recycle each other's files. */
  public String folderName() {
    // Another log would delete most of so large a stock.
    return kind() + (hasLargeBacklog() && log.replication().isEmpty() ? "-backlog" : "");
  }

  private boolean hasLargeBacklog() {
    return log.defersSyncs() && options().lagBytes() > CLEANED_BYTES / log.shards();
  }

  /** Returns a name that logs share if their files are of one kind. */
  public String kind() {
    // Direct writes would evict the pages that the other logs have left in the cache.
    String cache = log.fileMethod().filter(FileMethod::direct).isPresent() ? "-direct" : "";
    String kind = log.recycles() ? "recycled-" + options().segmentBytes() + cache : "fresh";
    if (log.shards() > 1 && log.recycles()) {
      return kind + "-shards-" + log.shards();
    }
    return log.replication().isPresent() ? kind + "-replicas" : kind;
  }

  /**
   * Returns how many of the bytes that a log writes it stores at once, if it is cleaned meanwhile.
   * Other projects' logs keep all their records, and replicas that never sync may.
   */
  public long cleanedBytes(long writtenBytes) {
    if (log.options().isEmpty()
        || hasLargeBacklog()
        || (log.syncsOnlyOnRequest() && log.replication().isPresent())) {
      return writtenBytes;
    }
    if (log.shards() > 1) {
      return Math.min(
          writtenBytes, log.shards() * CLEANED_SHARD_SEGMENTS * options().segmentBytes());
    }
    return Math.min(
        writtenBytes, Math.max(CLEANED_BYTES, CLEANED_SEGMENTS * options().segmentBytes()));
  }

  /**
   * Returns the disk space in bytes that is needed here if each replica, or all shards together,
   * write {@code logBytes}.
   */
  public long neededBytes(long logBytes) {
    if (log.fileMethod().isPresent()) {
      return replicasHere()
          * (log.shards() * SegmentPool.bytes(options(), logBytes / log.shards()));
    }
    if (log.replication().filter(on -> on.protocol() == Protocol.ETCD).isPresent()) {
      return replicasHere() * (ETCD_COPIES * logBytes + ETCD_ALLOCATED_BYTES);
    }
    long paddingBytes = log.provider().isPresent() ? logBytes / 4 : 0; // of preallocated files
    return log.hasFiles() ? replicasHere() * (logBytes + paddingBytes) : 0;
  }

  /**
   * Returns how many bytes the device may write for each byte of an observation's size limit. A log
   * that fills its segments with zeros writes everything twice, and one that opens its own files
   * may do so.
   */
  public double deviceFactor() {
    return log.options()
            .map(WalOptions::preallocation)
            .map(kind -> kind == Preallocation.ZERO_FILLED || kind == Preallocation.PREPARED)
            .orElse(true)
        ? 2
        : 1;
  }

  /**
   * Returns how many bytes the device may write in the warm-up. The JIT compiler needs a number of
   * commits, whatever they cost the device, so the warm-up gets room for what its syncs add, up to
   * the bytes of the window.
   */
  public double warmUpDeviceBytes(
      long warmUpBytes, long windowBytes, long recordBytes, int writers) {
    boolean syncsEach =
        log.options().filter(it -> it.variant().policy() == Variant.Policy.PER_COMMIT).isPresent();
    double overhead =
        log.level() == Level.SYNCED
            ? SYNC_OVERHEAD_BYTES
                / (recordBytes * (syncsEach ? 1 : Math.ceilDiv(writers, log.shards())))
            : 0;
    return deviceFactor()
        * Math.min((1 + overhead) * warmUpBytes, (double) Math.max(warmUpBytes, windowBytes));
  }

  /**
   * Prepares a directory for a new log of up to {@code logBytes}. Deletes everything in it but
   * segments that can be recycled, and adds the missing ones. Returns the log with room for its
   * spare segments in its options.
   */
  public LogSpec prepare(Path folder, long logBytes) throws IOException {
    Path own = folder.resolve("log");
    try (var entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        if (!log.recycles() || !entry.equals(own)) {
          DirectoryTrees.delete(entry);
        }
      }
    }
    if (log.fileMethod().isEmpty()) {
      return log;
    }
    if (log.recycles()) {
      for (Path shard : shardDirectories(folder, log.shards())) {
        fillStocks(shard.resolve("log"), logBytes / log.shards());
      }
    }
    WalOptions stocked = new SegmentPool(own, options(), logBytes / log.shards()).options();
    return new BuiltInLog(log.name(), stocked, log.replication(), log.shards());
  }

  /** Returns the directories whose subdirectories {@code log} hold the shards. */
  static List<Path> shardDirectories(Path folder, int shards) {
    return shards == 1
        ? List.of(folder)
        : IntStream.range(0, shards)
            .mapToObj(i -> folder.resolve("log").resolve("shard-" + i))
            .toList();
  }

  private void fillStocks(Path own, long logBytes) throws IOException {
    List<Path> folders =
        log.replication().isPresent() ? Replicas.folders(own, replicasHere()) : List.of(own);
    for (Path each : folders) {
      new SegmentPool(each, options(), logBytes).prepare();
    }
  }

  /** Returns how many copies of the log are on this machine. */
  public int replicasHere() {
    boolean remote = log.replication().filter(on -> on.placement() == Placement.HOSTS).isPresent();
    return remote ? 1 : log.replicas();
  }

  private WalOptions options() {
    return log.options().orElseThrow();
  }
}
