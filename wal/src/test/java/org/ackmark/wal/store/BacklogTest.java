package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits, with writes of 1 MiB and a poll each millisecond. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BacklogTest {
  private static final int BYTES = 1 << 20;
  private static final int SOFT = (int) (Backlog.MAX_BYTES / BYTES);
  private static final int HARD = (int) (Backlog.HARD_BYTES / BYTES);

  private final AtomicInteger added = new AtomicInteger();
  private final Semaphore polls = new Semaphore(0);
  private volatile long acknowledgedLsn;
  private final Backlog backlog = new Backlog(this::poll, () -> false, 1);

  private long poll() {
    polls.release();
    return acknowledgedLsn;
  }

  private Void write(int writes) throws Exception {
    for (int i = 0; i < writes; i++) {
      backlog.awaitRoom();
      backlog.add(BYTES, added.incrementAndGet());
    }
    return null;
  }

  private void complete(int writes) {
    for (int i = 0; i < writes; i++) {
      backlog.remove(BYTES, false);
    }
  }

  private static FutureTask<Void> start(Callable<Void> work) {
    FutureTask<Void> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Writes on a thread that has run a stage of another store. */
  private FutureTask<Void> writeInOtherStage(int writes) {
    return start(() -> {
      new Backlog(() -> 0, () -> false, 1).completing();
      return write(writes);
    });
  }

  private void awaitLongerThanAnyStall() throws InterruptedException {
    polls.drainPermits();
    polls.acquire(Backlog.LONG_STALL_POLLS + Backlog.SHORT_STALL_POLLS);
  }

  @Test
  void shouldFailAtTheHardLimitWhileAStageIsBlocked() throws Exception {
    start(
            () -> {
              backlog.completing();
              return null;
            })
        .get();

    IOException e = assertThrows(IOException.class, () -> write(2 * HARD));

    assertEquals(HARD, added.get());
    assertTrue(e.getMessage().contains("not appended"), e.getMessage());
    complete(HARD);
    write(SOFT);
  }

  @Test
  void shouldFailWhileSomethingElseBlocksTheCompletionThread() {
    acknowledgedLsn = Long.MAX_VALUE;

    assertThrows(IOException.class, () -> write(2 * HARD));

    assertEquals(HARD, added.get());
  }

  @Test
  void shouldNeitherGrowNorFailOnASlowDisk() throws Exception {
    FutureTask<Void> writer = start(() -> write(SOFT + 1));

    awaitLongerThanAnyStall();

    assertEquals(SOFT, added.get());
    complete(SOFT);
    writer.get();
  }

  @Test
  void shouldNotTakeSlowStagesForBlockedOnes() throws Exception {
    Backlog[] slow = new Backlog[1];
    AtomicInteger checks = new AtomicInteger();
    slow[0] =
        new Backlog(
            () -> {
              if (checks.incrementAndGet() % (Backlog.SHORT_STALL_POLLS / 2) == 0) {
                slow[0].remove(BYTES, false);
              }
              return Long.MAX_VALUE;
            },
            () -> false,
            1);
    slow[0].add(Backlog.MAX_BYTES, 1);

    slow[0].awaitRoom();

    assertTrue(checks.get() >= SOFT / 2 * (Backlog.SHORT_STALL_POLLS / 2), "checks=" + checks);
  }

  @Test
  void shouldReturnToTheLowerLimitOnceItHasDrained() throws Exception {
    acknowledgedLsn = 2L * SOFT;
    write(2 * SOFT);
    complete(2 * SOFT);
    FutureTask<Void> writer = start(() -> write(SOFT + 1));

    awaitLongerThanAnyStall();

    assertEquals(3 * SOFT, added.get());
    complete(SOFT);
    writer.get();
  }

  @Test
  void shouldHoldBackAStageOfAnotherStoreOnlyAtItsOwnLimit() throws Exception {
    FutureTask<Void> stage = writeInOtherStage(3 * HARD);

    awaitLongerThanAnyStall();

    assertEquals(SOFT + HARD, added.get());
    acknowledgedLsn = Long.MAX_VALUE;
    assertInstanceOf(
        IOException.class, assertThrows(ExecutionException.class, stage::get).getCause());
  }
}
