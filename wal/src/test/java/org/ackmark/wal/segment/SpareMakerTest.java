package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** A partly filled spare is abandoned when the disk is full. */
class SpareMakerTest {
  private static final int STEPS = 3;
  private static final int SEGMENT_BYTES = STEPS * SegmentFiles.STEP_BYTES;
  private static final SegmentHeader HEADER =
      new SegmentHeader(new UUID(1, 2), 1, 0, 1, 0, 1, Long.BYTES);

  private final SimDisk disk = new SimDisk("spares");
  private final SegmentFiles files =
      new SegmentFiles(
          disk,
          WalOptions.of(Variant.GROUP)
              .withSegmentBytes(SEGMENT_BYTES)
              .withPreallocation(Preallocation.PREPARED, 1),
          Long.BYTES);
  private final SpareMaker maker = files.spareMaker;

  private void step(int steps) throws IOException {
    for (int i = 0; i < steps; i++) {
      maker.step();
    }
  }

  @Test
  void shouldGiveTheSpaceOfAPartlyFilledSpareToASegment() throws IOException {
    disk.faults().capacity(SEGMENT_BYTES + SegmentFiles.STEP_BYTES);
    step(STEPS - 1);

    Segment segment = files.makeAtOnce(HEADER, 0);

    assertEquals(List.of(segment.name()), disk.list());
  }

  @Test
  void shouldBeginANewFileAfterItAbandonedOne() throws IOException {
    step(1);
    maker.abandon();

    step(STEPS);

    assertEquals(List.of("prepared-1"), disk.list());
    assertEquals(SEGMENT_BYTES, disk.contents("prepared-1").length);
  }

  @Test
  void shouldNotAbandonAFinishedSpare() throws IOException {
    step(STEPS);

    maker.abandon();

    assertEquals(List.of("prepared-1"), disk.list());
  }

  @Test
  void shouldNotTakeTheSpaceBackThatItHasReleased() throws Exception {
    maker.step();

    files.releaseSpares();
    maker.step();
    maker.makeAll();

    assertEquals(List.of(), disk.list());
  }
}
