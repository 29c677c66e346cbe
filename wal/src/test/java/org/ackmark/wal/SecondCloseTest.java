package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shutdown hook or a listener closes a log or a store that another thread closes too. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SecondCloseTest {
  private final SimDisk disk = new SimDisk("sim");
  private Wal log;

  /** Returns a log or a store with one record that is not synced. */
  private Closeable open(boolean store) throws Exception {
    log = Wal.open(disk, Harness.lazy(Variant.BUFFERED).withPreallocation(Preallocation.APPEND, 0));
    if (!store) {
      log.commit(Harness.append(log, 1, 1, 100));
      return log::close;
    }
    LogStore opened = LogStore.open(disk, (_, _) -> log, StoreOptions.DEFAULTS);
    opened.put(Bytes.utf8("key"), Bytes.utf8("value"));
    return opened::close;
  }

  private static Background<Void> closing(Closeable subject) {
    return Background.start(() -> {
      subject.close();
      return null;
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotReturnBeforeTheFirstCallHasSynced(boolean store) throws Exception {
    Closeable subject = open(store);
    Hold hold = Hold.of(Operation.Kind.SYNC);
    disk.hook(hold);
    Background<Void> first = closing(subject);
    hold.awaitArrivals(1);
    Background<Void> second = closing(subject);
    try {
      second.awaitBlocked();
      assertFalse(second.isDone());
    } finally {
      hold.release();
    }
    second.join();
    assertEquals(1, log.durableLsn());
    Wal.open(disk, Harness.lazy(Variant.BUFFERED)).close(); // the lock is free
    first.join();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotReturnAfterTheFirstCallHasFailed(boolean store) throws Exception {
    Closeable subject = open(store);
    disk.faults().failFrom(Operation.Kind.SYNC, 1);
    assertInstanceOf(WalFailedException.class, closing(subject).failure());
    disk.faults().clear();
    assertThrows(WalFailedException.class, subject::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotReturnWhenAnEarlierFailureHasLeftARecordUnsynced(boolean store) throws Exception {
    Closeable subject = open(store);
    disk.faults().failFrom(Operation.Kind.SYNC, 1);
    assertThrows(WalFailedException.class, () -> log.await(1, Level.SYNCED));
    disk.faults().clear();
    assertThrows(WalFailedException.class, subject::close);
    Wal.open(disk, Harness.lazy(Variant.BUFFERED)).close(); // the lock is free
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotDeadlockWithAListenerThatClosesToo(boolean store) throws Exception {
    Closeable subject = open(store);
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> mayClose = new CompletableFuture<>();
    CompletableFuture<Long> durableLsn = new CompletableFuture<>();
    log.await(
        1,
        Level.RECEIVED,
        (_, _) -> {
          entered.complete(null);
          mayClose.join();
          try {
            subject.close();
            durableLsn.complete(log.durableLsn());
          } catch (IOException | RuntimeException e) {
            durableLsn.completeExceptionally(e);
          }
        });
    entered.get();
    Background<Void> first = closing(subject);
    first.awaitBlocked();
    mayClose.complete(null);
    first.join();
    assertEquals(1, durableLsn.get());
  }

  /** As a listener does that calls {@code System.exit}, which waits for the shutdown hooks. */
  @Test
  void shouldNotDeadlockWithAListenerThatClosesAndThenWaitsForAnotherClose() throws Exception {
    Wal closed = Wal.open(disk, WalOptions.of(Variant.GROUP).withSegmentBytes(32 << 10));
    FutureTask<Void> listener =
        new FutureTask<>(() -> {
          closed.close();
          FutureTask<Void> hook =
              new FutureTask<>(() -> {
                closed.close();
                return null;
              });
          Thread.ofPlatform().daemon().start(hook);
          return hook.get();
        });
    closed.commit(closed.append(ByteBuffer.allocate(8)), (_, _) -> listener.run());
    listener.get();
  }
}
