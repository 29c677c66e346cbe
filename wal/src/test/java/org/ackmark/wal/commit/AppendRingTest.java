package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Seeds;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record that does not get into the ring costs nothing and stands in nobody's way. */
@Tag("concurrent")
class AppendRingTest {
  private static final int CAPACITY = 16 << 10;
  private static final int LARGE_BYTES = CAPACITY / 2;

  private static void drain(AppendRing ring) {
    while (ring.hasNext()) {
      ring.advance(EntryHeader.entryBytes(EntryHeader.payloadBytes(ring.memory(), ring.offset())));
    }
    ring.release();
  }

  @Test
  void shouldCopyNoLargeRecordWhileItIsFull() {
    AtomicInteger copies = new AtomicInteger();
    AppendRing ring =
        new AppendRing(
            CAPACITY,
            0,
            bytes -> {
              copies.incrementAndGet();
              return ByteBuffer.allocateDirect(bytes);
            });
    long last = 0;
    for (long lsn; (lsn = ring.offer(ByteBuffer.allocate(1))) != 0; last = lsn) {}
    for (int i = 0; i < 10; i++) {
      assertEquals(0, ring.offer(ByteBuffer.allocate(LARGE_BYTES)));
    }
    assertEquals(0, copies.get());

    drain(ring);
    assertEquals(last + 1, ring.offer(ByteBuffer.allocate(LARGE_BYTES)));
    assertEquals(1, copies.get());
  }

  /** Otherwise there would be no space for any large record after two of them. */
  @Test
  void shouldNotCountMemoryThatItDidNotGet() {
    AppendRing ring =
        new AppendRing(
            CAPACITY,
            0,
            _ -> {
              throw new OutOfMemoryError("injected");
            });
    ByteBuffer largest = ByteBuffer.allocate(WalOptions.maxRecordBytes());
    for (int i = 0; i < 3; i++) {
      assertThrows(OutOfMemoryError.class, () -> ring.offer(largest));
    }
  }

  /** An LSN without a record would block all later ones, and everybody who waits for them. */
  @ParameterizedTest
  @ValueSource(ints = {100, LARGE_BYTES})
  void shouldTakeNoLsnForARecordWhoseMemoryIsClosed(int bytes) {
    AppendRing ring = new AppendRing(CAPACITY, 0);
    ByteBuffer gone;
    try (Arena arena = Arena.ofConfined()) {
      gone = arena.allocate(bytes).asByteBuffer();
    }
    assertThrows(IllegalStateException.class, () -> ring.offer(gone));
    assertFalse(ring.hasClaimed());
    assertEquals(1, ring.offer(ByteBuffer.allocate(bytes)));
    assertTrue(ring.hasNext());
  }

  @Test
  void shouldOverwriteNoWaitingRecordWhenItBeginsAgain() {
    AppendRing ring = new AppendRing(256 << 10, 0);
    SplittableRandom random = new SplittableRandom(Seeds.of(AppendRingTest.class));
    int begunAgain = 0;
    for (int round = 0, end = 0; round < 2000; round++) {
      for (int left = random.nextInt(40); left > 0; left--) {
        ByteBuffer record = ByteBuffer.allocate(Long.BYTES + random.nextInt(8000));
        var _ =
            ring.offer(record.order(ByteOrder.nativeOrder()).putLong(0, ring.appendedLsn() + 1));
      }
      for (int left = random.nextInt(50); left > 0 && ring.hasNext(); left--) {
        int at = ring.offset();
        assertEquals(ring.nextLsn(), EntryHeader.lsn(ring.memory(), at));
        assertEquals(
            ring.nextLsn(), ring.memory().get(ValueLayout.JAVA_LONG, at + EntryHeader.BYTES));
        begunAgain += at < end && end < 128 << 10 ? 1 : 0;
        end = at + EntryHeader.entryBytes(EntryHeader.payloadBytes(ring.memory(), at));
        ring.advance(end - at);
      }
      ring.release();
    }
    assertTrue(begunAgain > 10, "vacuous: begunAgain=" + begunAgain);
  }
}
