package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A caller that uses only {@code tryAppend} and listeners never depends on the disk. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TryAppendTest {
  private static final int BUFFER_BYTES = 64 << 10;

  private final SimDisk disk = new SimDisk("sim");

  static Stream<Variant> variants() {
    return Stream.of(Variant.values()).filter(variant -> variant != Variant.MEMORY);
  }

  static Stream<Arguments> freezes() {
    return variants()
        .flatMap(variant ->
            Stream.of(Operation.Kind.WRITE, Operation.Kind.SYNC)
                .map(kind -> Arguments.of(variant, kind)));
  }

  private Wal open(Variant variant) throws IOException {
    return Wal.open(disk, Harness.small(variant).withBufferBytes(BUFFER_BYTES));
  }

  @ParameterizedTest
  @MethodSource("freezes")
  void shouldNotWaitForAFrozenDisk(Variant variant, Operation.Kind frozen) throws Exception {
    CountDownLatch thawed = new CountDownLatch(1);
    AtomicInteger ownCalls = new AtomicInteger();
    Thread caller = Thread.currentThread();
    Calls calls = new Calls();
    int listeners = 0;
    try (Wal log = open(variant)) {
      disk.hook(operation -> {
        if (Thread.currentThread() == caller) {
          ownCalls.incrementAndGet();
        } else if (operation.kind() == frozen) {
          Uninterrupted.run(() -> thawed.await());
        }
      });
      try {
        for (int i = 0; i < 100; i++) {
          long beforeLsn = log.appendedLsn();
          long lsn = log.tryAppend(ByteBuffer.allocate(i % 50 == 1 ? 2 * BUFFER_BYTES : 3000));
          assertEquals(lsn == 0 ? beforeLsn : lsn, log.appendedLsn());
          for (Level level : Level.values()) {
            log.await(log.appendedLsn(), level, calls);
            listeners++;
          }
        }
        assertEquals(0, ownCalls.get());
      } finally {
        thawed.countDown();
      }
      calls.await(listeners);
    }
  }

  @ParameterizedTest
  @MethodSource("variants")
  void shouldHaveRoomOnceEarlierRecordsAreWritten(Variant variant) throws Exception {
    List<Integer> appended = new ArrayList<>();
    try (Wal log = open(variant)) {
      for (int bytes : new int[] {8, BUFFER_BYTES / 4 - 64, 2 * BUFFER_BYTES}) {
        while (log.tryAppend(ByteBuffer.allocate(1000)) != 0) {
          appended.add(1000);
        }
        assertEquals(appended.size(), log.appendedLsn());
        Calls written = new Calls();
        log.await(log.appendedLsn(), Level.WRITTEN, written);
        written.await(1);

        assertNotEquals(0, log.tryAppend(ByteBuffer.allocate(bytes)));
        appended.add(bytes);
      }
      log.commit(log.appendedLsn());
      List<Integer> replayed = new ArrayList<>();
      log.replay(1, (_, record) -> replayed.add(record.remaining()));
      assertEquals(appended, replayed);
    }
  }

  @Test
  void shouldNotReportAnEndedLogAsFull() throws Exception {
    Wal log = open(Variant.GROUP);
    ByteBuffer record = ByteBuffer.allocate(8);
    assertThrows(IllegalArgumentException.class, () -> log.tryAppend(ByteBuffer.allocate(0)));
    disk.faults().failFrom(Operation.Kind.WRITE, 1);
    assertThrows(WalFailedException.class, () -> log.commit(log.tryAppend(record)));

    assertThrows(WalFailedException.class, () -> log.tryAppend(record));
    assertThrows(WalFailedException.class, log::close);
    assertThrows(WalClosedException.class, () -> log.tryAppend(record));
  }
}
