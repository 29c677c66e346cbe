package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A log is read while it is written, cleaned and cut: in part, at its tail, and for a backup. */
public abstract class ReadingContract extends LogFixture {
  private static final int BYTES = 5000;

  private final List<Long> visited = new CopyOnWriteArrayList<>();

  private final RecordVisitor checking =
      (lsn, record) -> {
        byte[] bytes = new byte[record.remaining()];
        record.get(bytes);
        assertArrayEquals(Harness.bytes(seed, lsn, BYTES), bytes, "lsn=" + lsn);
        visited.add(lsn);
      };

  private static List<Long> lsns(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  private long appendDurable(int count) throws Exception {
    long lsn = Harness.append(wal, seed, count, BYTES);
    wal.await(lsn, Level.SYNCED);
    return lsn;
  }

  @Test
  void shouldEndAReplayAtTheGivenLsn() throws Exception {
    appendDurable(30);

    assertEquals(20, wal.replay(5, 20, checking));
    assertEquals(21, wal.replay(21, 21, checking), "one record");
    assertEquals(30, wal.replay(22, 1000, checking), "no further than the log");
    assertEquals(6, wal.replay(7, 3, checking), "nothing");
    assertEquals(lsns(5, 30), visited);
    assertThrows(IllegalArgumentException.class, () -> wal.replay(0, 3, checking));
  }

  @Test
  void shouldNotPassOneVisitorsByteOrderOnToTheNext() throws Exception {
    appendDurable(1);
    wal.replay(1, (_, record) -> record.order(ByteOrder.LITTLE_ENDIAN));
    wal.replay(1, (_, record) -> assertEquals(ByteOrder.BIG_ENDIAN, record.order()));
  }

  @Test
  void shouldLetAConsumerCleanAndFollowOnWhileACutWaitsForIt() throws Exception {
    appendDurable(5);
    List<Background<?>> cut = new CopyOnWriteArrayList<>();
    RecordVisitor consumer =
        (lsn, record) -> {
          checking.visit(lsn, record);
          if (lsn == 2) {
            cut.add(
                Background.start(() -> {
                  wal.truncateAfter(5);
                  return null;
                }));
            Uninterrupted.run(cut.getFirst()::awaitBlocked);
          }
          wal.truncateBefore(lsn + 1);
        };
    Background<Long> follower = Background.start(() -> wal.follow(1, Level.SYNCED, consumer));
    Harness.await("it follows", () -> visited.size() == 5 || follower.isDone());
    cut.getFirst().join();
    appendDurable(1);
    Harness.await("it follows on", () -> wal.firstLsn() == 7 || follower.isDone());

    Harness.close(wal);
    assertEquals(6, follower.join());
  }

  @Test
  void shouldNotGoOnInTheOldRecordsAfterACut() throws Exception {
    wal.await(Harness.append(wal, ~seed, 5, 100), Level.SYNCED);
    wal.replay(1, 2, (_, _) -> {});
    wal.truncateAfter(0);
    appendDurable(4);

    assertEquals(4, wal.replay(3, 4, checking));
  }

  @Test
  void shouldKeepTheSegmentsOfABlockedVisitorUntilItHasEnded() throws Exception {
    long lsn = appendDurable(40);
    Semaphore released = new Semaphore(0);
    Background<Long> replay =
        Background.start(() ->
            wal.replay(
                1,
                (each, record) -> {
                  checking.visit(each, record);
                  released.acquireUninterruptibly();
                }));
    Harness.await("it visits", () -> !visited.isEmpty());
    List<String> before = segments(disk);
    try {
      Background.start(
              () -> {
                wal.truncateBefore(lsn + 1);
                return appendDurable(40); // would fill recycled segments
              })
          .join();
      assertEquals(lsn + 1, wal.firstLsn());
    } finally {
      released.release(1000);
    }

    assertEquals(lsn, replay.join());
    assertEquals(lsns(1, lsn), visited);
    Harness.await("it is retired", () -> !segments(disk).contains(before.getFirst()));
  }

  private static List<String> segments(Disk disk) {
    try {
      return disk.list().stream()
          .filter(name -> SegmentName.segmentNumber(name).isPresent())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITTEN", "SYNCED"})
  @Tag("deep")
  void shouldFollowTheTailAsleepUntilItIsClosed(Level level) throws Exception {
    appendDurable(3);
    Background<Long> follower = Background.start(() -> wal.follow(2, level, checking));
    for (int i = 0; i < 30; i++) {
      long lsn = Harness.append(wal, seed, 1, BYTES);
      wal.await(lsn, level);
      Harness.await("it follows to lsn=" + lsn, () -> visited.contains(lsn));
    }
    Harness.await("it sleeps", () -> isIn(follower.thread(), "awaitPassively"));

    Harness.close(wal);
    assertEquals(33, follower.join());
    assertEquals(lsns(2, 33), visited);
  }

  @Test
  void shouldReturnToAConsumerThatIsClosedBeforeItHasCleaned() throws Exception {
    appendDurable(5);
    List<Background<?>> closing = new CopyOnWriteArrayList<>();
    RecordVisitor consumer =
        (lsn, _) -> {
          if (lsn == 3) {
            closing.add(Harness.closing(wal));
            Uninterrupted.run(closing.getFirst()::awaitBlocked);
          }
          wal.truncateBefore(lsn + 1);
        };
    assertEquals(2, wal.follow(1, Level.SYNCED, consumer));
    closing.getFirst().join();
    open();
    assertEquals(3, wal.firstLsn());
  }

  private static boolean isIn(Thread thread, String method) {
    return List.of(thread.getStackTrace()).stream().anyMatch(f -> f.getMethodName().equals(method));
  }

  @Test
  void shouldEndAFollowerThatIsInterruptedOrWhoseRecordsAreCutOff() throws Exception {
    appendDurable(3);
    Background<Long> interrupted = Background.start(() -> wal.follow(4, Level.SYNCED, checking));
    interrupted.thread().interrupt();
    assertInstanceOf(InterruptedException.class, interrupted.failure());

    Background<Long> follower = Background.start(() -> wal.follow(1, Level.SYNCED, checking));
    Harness.await("it follows", () -> visited.size() == 3);
    wal.truncateAfter(3);
    appendDurable(1);
    Harness.await("a cut above it does no harm", () -> visited.size() == 4);
    wal.truncateAfter(2);
    assertInstanceOf(IOException.class, follower.failure());
  }

  @Test
  void shouldEndAFollowerThatTheLowWaterMarkOvertakes() throws Exception {
    appendDurable(1);
    RecordVisitor overtaken =
        (_, _) -> {
          long lsn = Harness.append(wal, seed, 2, BYTES);
          Uninterrupted.run(() -> wal.await(lsn, Level.SYNCED));
          wal.truncateBefore(3);
        };
    IOException failure =
        assertThrows(IOException.class, () -> wal.follow(1, Level.SYNCED, overtaken));
    assertTrue(failure.getMessage().startsWith("lsn=2 was removed"), failure::getMessage);
  }

  @Test
  void shouldRefuseToFollowFromNowhere() throws Exception {
    appendDurable(1);
    assertThrows(IllegalArgumentException.class, () -> wal.follow(0, Level.SYNCED, checking));
    assertThrows(IllegalArgumentException.class, () -> wal.follow(3, Level.SYNCED, checking));
    assertThrows(IllegalArgumentException.class, () -> wal.follow(1, Level.RECEIVED, checking));
  }

  @Test
  @Tag("deep")
  void shouldBeBackedUpWhileItIsWritten() throws Exception {
    wal.truncateBefore(appendDurable(20) - 4);
    AtomicBoolean done = new AtomicBoolean();
    Background<Void> writer =
        Background.start(() -> {
          while (!done.get() && appendDurable(2) < 400) {}
          return null;
        });
    Disk target = new SimDisk("backup");
    WalOptions options = Harness.small(Variant.GROUP);
    List<Long> durableBefore = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      durableBefore.add(wal.durableLsn());
      Backup.update(wal, target);
    }
    done.set(true);
    writer.join();

    try (Wal restored = Wal.open(target, options)) {
      assertTrue(restored.appendedLsn() >= durableBefore.getLast());
      Harness.requireAppended(restored, seed, 16, restored.appendedLsn(), BYTES);
    }
  }
}
