package org.ackmark.bench.floor;

import java.io.IOException;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;

/**
 * A single log and the floor of its device. Both write to the same disk with the same calls, and
 * each write of the floor is as large as a group of all writers.
 */
record SingleLog(Wal log, Floor floor) implements Sides {
  private static final long FLOOR_FILE_BYTES = 64L << 20;
  private static final int SPARES = 4;

  /** A log that never syncs is cleaned only between slices, and may write 1 GiB in one. */
  private static final int SPARES_FOR_A_SLICE = 16;

  /** The current segment, the next one, and those above the low-water mark. */
  private static final int SEGMENTS_IN_USE = 8;

  /** Opens both: the floor on a disk of the same device, the log in an empty directory. */
  static SingleLog open(Disk floorDisk, Disk logDisk, PairedLoad load) throws IOException {
    Floor floor =
        Floor.open(floorDisk, load.floorMethod(), floorBytes(floorDisk, load), FLOOR_FILE_BYTES);
    try {
      return new SingleLog(Wal.open(logDisk, options(load.variant())), floor);
    } catch (IOException | RuntimeException e) {
      try (floor) {
        throw e;
      }
    }
  }

  /** Returns the size of all files that exist at the same time, in bytes. */
  static long occupiedBytes(PairedLoad load) {
    WalOptions options = options(load.variant());
    return FLOOR_FILE_BYTES + (options.spareSegments() + SEGMENTS_IN_USE) * options.segmentBytes();
  }

  static WalOptions options(Variant variant) {
    int spares = variant.policy() == Variant.Policy.NEVER ? SPARES_FOR_A_SLICE : SPARES;
    return WalOptions.of(variant).withPreallocation(Preallocation.RECYCLED, spares);
  }

  private static int floorBytes(Disk disk, PairedLoad load) {
    int block = load.floorMethod().direct() ? disk.blockBytes() : 1;
    return Math.toIntExact((load.groupBytes() + block - 1) / block * block);
  }

  @Override
  public WalCounters counters() {
    return log.counters();
  }

  @Override
  public Slice floor(long durationNs) throws IOException {
    return floor.slice(durationNs);
  }

  @Override
  public void close() throws IOException {
    try (floor;
        log) {
      // closes both, even if one fails
    }
  }
}
