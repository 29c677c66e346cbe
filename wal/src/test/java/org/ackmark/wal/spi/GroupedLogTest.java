package org.ackmark.wal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.RecordVisitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class GroupedLogTest {
  /** Keeps the length of each record, and refuses an empty one. */
  private static final class Lengths implements GroupedLog.Store {
    private final List<List<Integer>> groups = new ArrayList<>();
    private final List<Thread> writers = new ArrayList<>();
    private final AtomicLong written = new AtomicLong();

    @Override
    public long records() {
      return 0;
    }

    @Override
    public void write(RecordGroup group) throws IOException {
      List<Integer> lengths = new ArrayList<>();
      for (int i = 0; i < group.size(); i++) {
        lengths.add(group.record(i).remaining());
      }
      if (Thread.currentThread().isInterrupted()) {
        throw new IOException("a channel would be closed");
      }
      if (lengths.contains(0)) {
        throw new IOException("empty");
      }
      groups.add(lengths);
      writers.add(Thread.currentThread());
      written.addAndGet(lengths.size());
    }

    @Override
    public void replay(RecordVisitor visitor) {
      // it keeps no bytes
    }

    @Override
    public long syncs() {
      return -1;
    }

    @Override
    public void close() {
      // it holds nothing
    }
  }

  private final Lengths store = new Lengths();

  @Test
  void shouldNotHandOverTheRecordsOfALoneBlockingCaller() throws Exception {
    try (GroupedLog log = new GroupedLog(store)) {
      for (int i = 0; i < 100; i++) {
        log.await(log.append(ByteBuffer.allocate(1)));
      }
    }
    assertEquals(Collections.nCopies(100, Thread.currentThread()), store.writers);
  }

  @Test
  void shouldWriteWaitingRecordsTogetherAndNotOnTheThreadOfAListener() throws Exception {
    CompletableFuture<IOException> told = new CompletableFuture<>();
    try (GroupedLog log = new GroupedLog(store)) {
      log.append(ByteBuffer.allocate(3));
      log.await(log.append(ByteBuffer.allocate(100_000)), (_, failure) -> told.complete(failure));
      assertNull(told.get());
    }
    assertEquals(List.of(List.of(3, 100_000)), store.groups);
    assertNotEquals(Thread.currentThread(), store.writers.getFirst());
  }

  @Test
  void shouldNotDropARecordForWhichNobodyWaits() throws Exception {
    try (GroupedLog log = new GroupedLog(store)) {
      log.append(ByteBuffer.allocate(3));
    }
    assertEquals(List.of(List.of(3)), store.groups);
  }

  @Test
  void shouldAcknowledgeNothingAfterAFailedWrite() throws Exception {
    GroupedLog log = new GroupedLog(store);
    long token = log.append(ByteBuffer.allocate(0));
    assertEquals("empty", assertThrows(IOException.class, () -> log.await(token)).getMessage());
    assertThrows(IOException.class, () -> log.append(ByteBuffer.allocate(1)));
    assertEquals("empty", assertThrows(IOException.class, log::close).getCause().getMessage());
  }

  @Test
  void shouldNeitherStrandNorAcknowledgeEarlyWhileCallersPassTheTurn() throws Exception {
    try (GroupedLog log = new GroupedLog(store);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Void> writer =
          () -> {
            for (int i = 0; i < 2_000; i++) {
              long token = log.append(ByteBuffer.allocate(1));
              log.await(token);
              assertTrue(store.written.get() >= token);
            }
            return null;
          };
      for (Future<Void> each : threads.invokeAll(Collections.nCopies(3, writer))) {
        each.get();
      }
    }
    assertEquals(6_000, store.written.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"await", "append", "close"})
  void shouldRefuseAListenersCallThatWouldHang(String call) throws Exception {
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    GroupedLog log = new GroupedLog(store);
    log.await(
        log.append(ByteBuffer.allocate(1)),
        (_, _) ->
            refusal.complete(
                assertThrows(
                    IllegalStateException.class,
                    () -> {
                      switch (call) {
                        case "await" -> log.await(log.append(ByteBuffer.allocate(1)));
                        case "close" -> log.close();
                        default -> {
                          while (true) {
                            log.append(ByteBuffer.allocate(1));
                          }
                        }
                      }
                    })));

    assertTrue(refusal.get(20, TimeUnit.SECONDS).getMessage().startsWith("call=" + call));
    log.close();
    assertEquals(log.appendedToken(), store.written.get());
  }

  @Test
  void shouldNotFailForAllBecauseOneWriterWasInterrupted() throws Exception {
    try (GroupedLog log = new GroupedLog(store)) {
      Thread.currentThread().interrupt();
      log.await(log.append(ByteBuffer.allocate(1)));
      assertTrue(Thread.interrupted());

      log.await(log.append(ByteBuffer.allocate(1)));
    }
  }

  /** Runs a step in its {@code close}, and counts the calls that follow its opening. */
  private static final class Closing implements GroupedLog.Store {
    private final AtomicLong calls = new AtomicLong();
    private LibraryCall step;

    @Override
    public long records() {
      return 0;
    }

    @Override
    public void write(RecordGroup group) {
      calls.incrementAndGet();
    }

    @Override
    public void replay(RecordVisitor visitor) throws IOException {
      calls.incrementAndGet();
      visitor.visit(1, ByteBuffer.allocate(1));
    }

    @Override
    public void close() throws IOException {
      calls.incrementAndGet();
      LibraryCall.attempt(step);
    }
  }

  @Test
  void shouldCloseTheStoreWithoutItsMonitorOrAnInterrupt() throws Exception {
    Closing closing = new Closing();
    closing.step =
        () -> {
          assertFalse(Thread.holdsLock(closing), "a thread that it waits for may need the monitor");
          assertFalse(Thread.currentThread().isInterrupted());
        };
    GroupedLog log = new GroupedLog(closing);
    Thread.currentThread().interrupt();
    try {
      log.close();
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(1, closing.calls.get());
  }

  @Test
  void shouldRefuseToCloseInAReplaysVisitor() throws Exception {
    Closing closing = new Closing();
    closing.step = () -> {};
    GroupedLog log = new GroupedLog(closing);
    log.replay((_, _) -> assertThrows(IllegalStateException.class, log::close));
    log.close();
    assertEquals(2, closing.calls.get());
  }

  @Test
  void shouldNotCallAStoreThatIsBeingClosed() throws Exception {
    Closing closing = new Closing();
    GroupedLog log = new GroupedLog(closing);
    FutureTask<?> other =
        new FutureTask<>(() -> {
          assertThrows(IOException.class, log::close, "it gives up, and nothing is closed yet");
          return assertThrows(IOException.class, () -> log.replay((_, _) -> {}));
        });
    closing.step =
        () -> {
          Thread.ofPlatform().daemon().start(other);
          other.get(20, TimeUnit.SECONDS);
        };
    log.close();
    assertEquals(1, closing.calls.get());
  }

  @Test
  void shouldCloseTheStoreAgainOnlyIfItsCloseHasFailed() throws Exception {
    Closing closing = new Closing();
    closing.step =
        () -> {
          throw new IOException("no space left");
        };
    GroupedLog log = new GroupedLog(closing);
    assertThrows(IOException.class, log::close);
    closing.step = () -> {};

    log.close();
    log.close();
    assertEquals(2, closing.calls.get());
  }

  @Test
  void shouldNotReportASecondCloseBeforeTheStoreIsClosed() throws Exception {
    Closing closing = new Closing();
    GroupedLog log = new GroupedLog(closing);
    FutureTask<?> second =
        new FutureTask<>(() -> {
          log.close();
          return null;
        });
    closing.step =
        () -> {
          Thread.ofPlatform().daemon().start(second);
          assertThrows(TimeoutException.class, () -> second.get(100, TimeUnit.MILLISECONDS));
        };
    log.close();

    second.get(20, TimeUnit.SECONDS);
    assertEquals(1, closing.calls.get());
  }

  @Test
  void shouldLetAClosedStoreReplayButNotRemove() throws Exception {
    Closing closing = new Closing();
    closing.step = () -> {};
    GroupedLog log = new GroupedLog(closing);
    log.close();

    log.replay((_, _) -> {});
    assertEquals(2, closing.calls.get());
    assertEquals(
        "the log is closed",
        assertThrows(IOException.class, () -> log.removeBefore(1)).getMessage());
  }
}
