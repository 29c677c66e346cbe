package org.ackmark.bench.measure;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;

/**
 * What the shards and replicas of one measurement need beside disk space. A third-party log is
 * taken to need as much as {@code group} with its defaults. Immutable.
 *
 * @param followers the replicas that have a JVM of their own on this machine
 * @param heapBytes mostly the histograms of the load generators
 * @param bufferBytes the logs' memory outside the heap
 * @param snapshotBytes the buffers of stores that all write a snapshot at once
 */
public record ResourceNeeds(
    int shards,
    int followers,
    long heapBytes,
    long bufferBytes,
    long snapshotBytes,
    long openFiles) {
  public static final ResourceNeeds NONE = new ResourceNeeds(1, 0, 0, 0, 0, 0);

  private static final long HISTOGRAM_BYTES = 280_000;
  private static final int CLOSED_LOOP_HISTOGRAMS = 3;

  /** Three recorders, the times of the disk, and the slowest commits and calls. */
  private static final int OPEN_LOOP_HISTOGRAMS = 13;

  /** Buffers for padding, and the stacks of a shard's threads. */
  private static final long BESIDE_BUFFER_BYTES = 3L << 19;

  private static final long JVM_BYTES = 192L << 20;
  private static final long SNAPSHOT_BYTES = 4L << 20;
  private static final int JVM_FILES = 150;
  private static final int FILES_PER_LOG = 6;
  private static final int MAX_UNSYNCED_SEGMENTS = 64;

  public static ResourceNeeds ofClosedLoop(LogSpec log, Scenario scenario, boolean store) {
    return of(log, scenario, store, CLOSED_LOOP_HISTOGRAMS);
  }

  public static ResourceNeeds ofOpenLoop(LogSpec log, Scenario scenario, boolean store) {
    return of(log, scenario, store, OPEN_LOOP_HISTOGRAMS);
  }

  private static ResourceNeeds of(LogSpec log, Scenario scenario, boolean store, int histograms) {
    int shards = log.shards();
    if (shards == 1) {
      boolean inJvms =
          log.replication()
              .filter(on -> on.protocol() != Protocol.ETCD)
              .map(Replication::placement)
              .filter(it -> it == Placement.PROCESSES || it == Placement.NAMESPACES)
              .isPresent();
      return new ResourceNeeds(1, inJvms ? log.replicas() - 1 : 0, 0, 0, 0, 0);
    }
    WalOptions options = MeasuredLog.storedOptions(log);
    int ofBreakdown =
        scenario.sizes() != null
            ? 2 + scenario.sizes().sizes().size()
            : scenario.background() != null ? 3 : 0;
    long groups =
        log.fileMethod().filter(FileMethod::direct).isPresent() ? options.groupsInFlight() : 0;
    return new ResourceNeeds(
        shards,
        0,
        HISTOGRAM_BYTES * shards * (histograms + ofBreakdown),
        shards * (options.bufferBytes() + groups * options.groupCapBytes() + BESIDE_BUFFER_BYTES),
        store ? shards * SNAPSHOT_BYTES : 0,
        JVM_FILES
            + (log.hasFiles() ? shards * (FILES_PER_LOG + unsyncedSegments(log, options)) : 0));
  }

  /** A segment stays open until it is synced. */
  private static long unsyncedSegments(LogSpec log, WalOptions options) {
    return log.level() == Level.SYNCED
        ? 0
        : Math.min(MAX_UNSYNCED_SEGMENTS, Math.ceilDiv(options.lagBytes(), options.segmentBytes()));
  }

  /** Returns what suffices for this measurement and then the other. */
  public ResourceNeeds max(ResourceNeeds other) {
    return new ResourceNeeds(
        Math.max(shards, other.shards),
        Math.max(followers, other.followers),
        Math.max(heapBytes, other.heapBytes),
        Math.max(bufferBytes, other.bufferBytes),
        Math.max(snapshotBytes, other.snapshotBytes),
        Math.max(openFiles, other.openFiles));
  }

  /** Returns the needs of so many JVMs with this heap in words; empty without shards. */
  public Optional<String> words(Heap heap, long jvms) {
    return shards == 1
        ? Optional.empty()
        : Optional.of(
            "%s shards need about %s of memory and %s open files"
                .formatted(
                    shards,
                    Quantities.size(memoryBytes(heap, jvms)),
                    Quantities.number(openFiles)));
  }

  /**
   * Checks that so many JVMs with this heap and their followers fit on this machine.
   *
   * @throws UsageException if it can't
   */
  public void require(Heap heap, long jvms) {
    long maxFiles =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE;
    require(heap, jvms, Heap.roomBytes(), Runtime.getRuntime().maxMemory(), maxFiles);
  }

  /** A JVM may have {@code maxHeapBytes} of heap, and as much again in buffers. */
  void require(Heap heap, long jvms, long freeBytes, long maxHeapBytes, long maxFiles) {
    if (shards == 1) {
      long each = heap.oneOf(jvms).residentBytes() + followers * Heap.ofFollower().residentBytes();
      if (jvms * each > freeBytes) {
        throw new UsageException(
            "this plan needs about %s of memory for %s, but only %s is available; %s"
                .formatted(
                    Quantities.size(jvms * each),
                    Quantities.count(jvms * (1 + followers), "JVM"),
                    Quantities.size(freeBytes),
                    followers > 0
                        ? "use fewer replicas, or put them on other hosts with --ssh"
                        : jvms > 1 ? "choose fewer logs with --variant" : "free some memory"));
      }
      return;
    }
    if (openFiles > maxFiles) {
      throw new UsageException(
          "%s shards need about %s open files, but the limit is %s; raise it with ulimit -n, or use fewer shards"
              .formatted(shards, Quantities.number(openFiles), Quantities.number(maxFiles)));
    }
    requireBytes("memory", memoryBytes(heap, jvms), freeBytes, "");
    requireBytes("memory for their heap", heapBytes + JVM_BYTES, maxHeapBytes, "");
    requireBytes(
        "memory for their buffers", bufferBytes, maxHeapBytes, ", or a smaller log.bufferBytes");
  }

  private void requireBytes(String what, long needed, long available, String otherFix) {
    if (needed > available) {
      throw new UsageException(
          "%s shards need about %s of %s, but only %s is available; use fewer shards%s"
              .formatted(
                  shards, Quantities.size(needed), what, Quantities.size(available), otherFix));
    }
  }

  private long memoryBytes(Heap heap, long jvms) {

    long ofFollowers = followers * Heap.ofFollower().residentBytes();
    return jvms * (Math.max(heap.bytes(), heapBytes) + JVM_BYTES + ofFollowers)
        + bufferBytes
        + snapshotBytes;
  }
}
