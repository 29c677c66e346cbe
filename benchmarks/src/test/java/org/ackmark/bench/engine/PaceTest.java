package org.ackmark.bench.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class PaceTest {
  private static final DiskSpeed DISK = new DiskSpeed(1_000_000, 1);
  private static final double SECOND_NS = 1e9;
  private static final double RECORD_BYTES = 1024 + 64;
  private static final double PAGE_BYTES = 4096;

  private static Pace pace(Variant variant) {
    LogSpec log = LogSpec.of(WalOptions.of(variant).withPreallocation(Preallocation.APPEND, 0));
    Point point = Point.of(log, Benchmark.COMMIT, ThreadKind.CALLBACKS);
    return new Pace(point.with(Parameter.WRITERS, 4096), DISK);
  }

  @Test
  void shouldNotCountMoreSyncsThanTheDiskCanMake() {
    assertEquals(100 * (RECORD_BYTES + PAGE_BYTES), pace(Variant.GROUP).bytes(100, SECOND_NS), 1);
    assertEquals(
        50_000 * RECORD_BYTES + 1_000 * PAGE_BYTES,
        pace(Variant.GROUP).bytes(50_000, SECOND_NS),
        1);
    assertEquals(50_000 * RECORD_BYTES, pace(Variant.BUFFERED).bytes(50_000, SECOND_NS), 1);
  }

  @Test
  void shouldNotCountRecordsBeyondTheCapacity() {
    double bytes = pace(Variant.SYNC).bytes(50_000, SECOND_NS);
    assertEquals(1_000, bytes / (RECORD_BYTES + PAGE_BYTES), 10);
  }
}
