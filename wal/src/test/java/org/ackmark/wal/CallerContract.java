package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whoever calls, and whatever listeners and visitors do: the log works, never hangs, and what it
 * has acknowledged is there after the next opening.
 */
public abstract class CallerContract extends LogFixture {
  private static final int BYTES = 100;

  /** What a listener or a visitor can call on a log of three durable records. */
  enum Call {
    APPEND,
    COMMIT,
    LISTEN,
    REPLAY,
    TRUNCATE_BEFORE,
    TRUNCATE_AFTER,
    SKIP,
    CLOSE
  }

  private static final List<Throwable> ANYTHING =
      List.of(new IOException("checked"), new IllegalStateException(), new StackOverflowError());

  /** As Kotlin, Scala and Lombok do. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
    throw (T) thrown;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldKeepWhatItAcknowledgesOverManySegments(Caller caller) throws Exception {
    Map<Long, byte[]> appended = new ConcurrentSkipListMap<>();
    Calls listeners = new Calls();
    caller.run(
        60,
        number -> {
          int bytes = number % 3 == 0 ? 20_000 : 3000;
          long lsn = wal.append(Harness.record(seed, number, bytes));
          appended.put(lsn, Harness.bytes(seed, number, bytes));
          wal.commit(lsn, listeners);
          Uninterrupted.run(() -> wal.await(lsn, number % 10 == 0 ? Level.SYNCED : wal.level()));
          if (number % 10 == 0 && lsn > 1) {
            assertEquals(lsn, wal.replay(lsn, lsn, (_, _) -> {}));
            wal.truncateBefore(2);
          }
        });
    listeners.await(60);
    listeners.requireSuccess();

    reopen();
    appended.remove(1L);
    Harness.requireSame(appended, Harness.replay(wal, 2));
  }

  @ParameterizedTest
  @EnumSource(names = {"FORK_JOIN", "INTERRUPTED_PLATFORM", "INTERRUPTED_VIRTUAL"})
  void shouldCutCloseAndOpenInTheMiddleOfOtherWork(Caller caller) throws Exception {
    Object oneAtATime = new Object();
    caller.run(
        4,
        _ -> {
          synchronized (oneAtATime) { // which keeps out no task that is run inside this one
            wal.truncateAfter(Harness.append(wal, seed, 2, BYTES) - 1);
            wal.close();
            open();
          }
        });
    Harness.requireAppended(wal, seed, 1, 4, BYTES);
  }

  @Test
  void shouldCallTheNextListenerWhateverOneThrows() throws Exception {
    Queue<Throwable> handled = new ConcurrentLinkedQueue<>();
    Calls later = new Calls();
    for (Throwable thrown : ANYTHING) {
      AckListener throwing =
          (_, _) -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, e) -> handled.add(e));
            throwUndeclared(thrown);
          };
      wal.commit(Harness.append(wal, seed, 1, BYTES), throwing);
      wal.commit(Harness.append(wal, seed, 1, BYTES), (AckListener.Brief) throwing::completed);
      wal.commit(Harness.append(wal, seed, 1, BYTES), later);
    }
    later.await(ANYTHING.size());
    later.requireSuccess();

    reopen();
    assertEquals(2 * ANYTHING.size(), handled.size());
    assertEquals(Set.copyOf(ANYTHING), Set.copyOf(handled));
  }

  @Test
  void shouldAcknowledgeOtherCommitsWhileAListenerBlocks() throws Exception {
    Semaphore entered = new Semaphore(0);
    Semaphore released = new Semaphore(0);
    Calls later = new Calls();
    wal.commit(
        Harness.append(wal, seed, 1, BYTES),
        (_, _) -> {
          entered.release();
          released.acquireUninterruptibly();
          Thread.currentThread().interrupt();
        });
    entered.acquire();
    try {
      wal.commit(Harness.append(wal, seed, 1, BYTES), later);
      Background.await(wal, Harness.append(wal, seed, 30, 3000), Level.SYNCED).join();
      assertEquals(0, later.count());
    } finally {
      released.release();
    }
    later.await(1);
    later.requireSuccess();
  }

  @Test
  void shouldDistinguishItsCompletionThreadFromOthers() throws Exception {
    CompletableFuture<Boolean> inListener = new CompletableFuture<>();
    wal.commit(
        Harness.append(wal, seed, 1, BYTES),
        (_, _) -> inListener.complete(wal.isCompletionThread()));
    assertTrue(inListener.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS));
    assertFalse(wal.isCompletionThread());
  }

  @ParameterizedTest
  @EnumSource
  void shouldLetAListenerCall(Call call) throws Exception {
    CompletableFuture<Exception> outcome = new CompletableFuture<>();
    wal.await(threeDurable(), Level.SYNCED, (_, _) -> outcome.complete(attempt(call)));

    Exception refusal = outcome.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS);
    if (!listenersMayBlock() && (call == Call.COMMIT || call == Call.TRUNCATE_AFTER)) {
      assertInstanceOf(IllegalStateException.class, refusal);
    } else {
      assertNull(refusal);
    }
    requireWorking(call == Call.CLOSE);
  }

  /** The listener is added before the sync, so that a thread in the middle of the log calls it. */
  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldServeOrRefuseABriefListenerThatCalls(Call call) throws Exception {
    CompletableFuture<Exception> outcome = new CompletableFuture<>();
    threeDurable();
    long lsn = Harness.append(wal, seed, 1, BYTES);
    wal.await(lsn, Level.WRITTEN, (AckListener.Brief) (_, _) -> outcome.complete(attempt(call)));

    Exception refusal = outcome.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS);
    // A thread that may not block can't wait for the record's sync, and close must say so.
    boolean closedEarly =
        call == Call.CLOSE && !listenersMayBlock() && refusal instanceof IOException;
    assertTrue(
        refusal == null || refusal instanceof IllegalStateException || closedEarly,
        () -> "" + refusal);
    requireWorking(call == Call.CLOSE);
  }

  @ParameterizedTest
  @EnumSource
  void shouldServeAVisitorThatCallsOrRefuseItAtOnce(Call call) throws Exception {
    threeDurable();
    Exception[] refusal = {null};
    RecordVisitor calling = (lsn, _) -> refusal[0] = lsn == 2 ? attempt(call) : refusal[0];
    assertEquals(3, Background.start(() -> wal.replay(1, calling)).join());

    if (EnumSet.of(Call.TRUNCATE_AFTER, Call.CLOSE).contains(call) || refusal[0] != null) {
      assertInstanceOf(IllegalStateException.class, refusal[0]);
      assertTrue(call.compareTo(Call.TRUNCATE_AFTER) >= 0, "it needs not wait for the replay");
    }
    requireWorking(false);
  }

  @Test
  void shouldEndOnlyTheReplayWhateverAVisitorThrows() throws Exception {
    threeDurable();
    for (Throwable thrown : ANYTHING) {
      RecordVisitor throwing = (_, _) -> throwUndeclared(thrown);
      assertSame(thrown, assertThrows(Throwable.class, () -> wal.replay(1, throwing)));
    }
    wal.truncateAfter(2); // waits for all replays
    requireWorking(false);
  }

  private long threeDurable() throws Exception {
    long lsn = Harness.append(wal, seed, 3, BYTES);
    wal.await(lsn, Level.SYNCED);
    return lsn;
  }

  /** Returns what the call threw; null when it worked, or this kind of log has no such call. */
  private Exception attempt(Call call) {
    try {
      switch (call) {
        case APPEND -> Harness.append(wal, seed, 1, BYTES);
        case COMMIT -> wal.await(Harness.append(wal, seed, 1, BYTES), Level.SYNCED);
        case LISTEN -> wal.commit(Harness.append(wal, seed, 1, BYTES), (_, _) -> {});
        case REPLAY -> wal.replay(1, (_, _) -> {});
        case TRUNCATE_BEFORE -> wal.truncateBefore(4);
        case TRUNCATE_AFTER -> wal.truncateAfter(2);
        case SKIP -> wal.skipTo(10);
        case CLOSE -> wal.close();
      }
      return null;
    } catch (UnsupportedOperationException e) {
      return null;
    } catch (Exception e) {
      return e;
    }
  }

  private void requireWorking(boolean mayBeClosed) throws Exception {
    if (mayBeClosed) {
      reopen();
    }
    long lsn = Harness.append(wal, seed, 1, BYTES);
    Background.commit(wal, lsn).join();
    reopen();
    Harness.requireAppended(wal, seed, wal.firstLsn(), lsn, BYTES);
  }
}
