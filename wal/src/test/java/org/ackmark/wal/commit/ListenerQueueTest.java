package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.ackmark.wal.AckListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A listener hears of its own record, not of the one that had its LSN before a cut. */
@Tag("concurrent")
class ListenerQueueTest {
  private final AtomicLong reachedLsn = new AtomicLong(200);
  private final ListenerQueue queue = new ListenerQueue(reachedLsn::get);
  private final List<Long> notified = new ArrayList<>();
  private final AckListener noting = (lsn, failure) -> notified.add(lsn);

  /** A notified listener cuts the log and commits again before the others are notified. */
  @Test
  void shouldNotTakeANewRecordForTheOneThatACutTookBack() {
    queue.add(
        165,
        (_, _) -> {
          reachedLsn.set(130);
          queue.add(131, noting);
        });
    queue.tell(null);
    assertEquals(List.of(), notified);

    reachedLsn.set(131);
    queue.tell(null);
    assertEquals(List.of(131L), notified);
  }

  /** The error stands for one in loading the interface, when the heap or the stack is full. */
  @Test
  void shouldLoseNoListenerWhenTheirGroupCanNotBegin() {
    queue.add(
        1,
        new GroupListener() {
          @Override
          public void beginsGroup(long lastLsn) {
            throw new StackOverflowError("planned");
          }

          @Override
          public void completed(long lsn, IOException failure) {
            notified.add(lsn);
          }
        });
    queue.add(2, noting);

    queue.tell(null);

    assertEquals(List.of(1L, 2L), notified);
  }

  /** It was looked up before the cut, and is added after those above the cut were taken out. */
  @Test
  void shouldRefuseAListenerWhoseRecordWasCutOffMeanwhile() throws IOException {
    Epoch epoch = new Epoch();
    epoch.cutAfter(130);
    queue.removeAbove(130, (_, _) -> {});

    assertThrows(IOException.class, () -> queue.add(131, epoch, noting));
    assertTrue(queue.add(130, epoch, noting));
    assertTrue(queue.add(131, epoch.next(), noting));
    queue.tell(null);
    assertEquals(List.of(130L, 131L), notified);
  }

  /** Otherwise the log's thread would end, and with it every later acknowledgement. */
  @Test
  void shouldNotifyTheOthersWhereTheHandlerOfAListenersExceptionThrowsToo() throws Exception {
    queue.add(
        1,
        (_, _) -> {
          throw new IllegalStateException("a listener");
        });
    queue.add(2, noting);
    Thread thread = Thread.ofPlatform().unstarted(() -> queue.tell(null));
    AtomicInteger handled = new AtomicInteger();
    thread.setUncaughtExceptionHandler((_, e) -> {
      handled.incrementAndGet();
      throw new IllegalStateException("its handler", e);
    });
    thread.start();
    thread.join();

    assertEquals(1, handled.get());
    assertEquals(List.of(2L), notified);
  }

  @Test
  void shouldNotifyMoreThanOneBatchInOrderAndKeepTheRest() {
    for (long lsn = 1; lsn <= 1500; lsn++) {
      queue.add(lsn, noting);
    }
    reachedLsn.set(1000);
    queue.tell(null);
    assertEquals(1000, notified.size());
    assertEquals(notified.stream().sorted().toList(), notified);
    assertEquals(1001, queue.lowestAwaited());
    assertEquals(500, queue.size());
  }

  @Test
  void shouldNotifyInOrderWhateverOrderTheyCameIn() {
    List<Long> lsns = LongStream.rangeClosed(1, 5000).map(i -> i * i).boxed().toList();
    List<Long> shuffled = new ArrayList<>(lsns);
    Collections.shuffle(shuffled, new Random(1));
    shuffled.forEach(lsn -> queue.add(lsn, noting));
    assertEquals(225, queue.lowestAwaited());

    reachedLsn.set(Long.MAX_VALUE - 1);
    queue.tell(null);
    assertEquals(lsns, notified);
  }

  /** Of two listeners of one record only the other one stays. */
  @Test
  void shouldTakeOutNobodyButThoseWhoWereMeant() {
    AckListener late = (lsn, failure) -> notified.add(-lsn);
    for (long lsn = 201; lsn <= 203; lsn++) {
      queue.add(lsn, late);
    }
    queue.add(202, noting);
    List<Long> removed = new ArrayList<>();
    queue.removeIf(late::equals, (_, lsn) -> removed.add(lsn));
    assertEquals(List.of(201L, 202L, 203L), removed);
    assertEquals(1, queue.size());

    reachedLsn.set(300);
    queue.tell(null);
    assertEquals(List.of(202L), notified);
  }

  /** Where a level is reached at once, one who always comes back must not keep the others out. */
  @Test
  void shouldNotifyAListenerThatComesBackTheNextTime() {
    queue.add(
        1,
        (_, _) -> {
          reachedLsn.set(201);
          queue.add(201, noting);
        });
    queue.tell(null);
    assertEquals(List.of(), notified);
    queue.tell(null);
    assertEquals(List.of(201L), notified);
  }

  @Test
  void shouldReportSuccessOfWhatWasReachedBeforeTheLogEnded() {
    List<Long> failed = new ArrayList<>();
    AckListener listener = (lsn, failure) -> (failure == null ? notified : failed).add(lsn);
    queue.add(200, listener);
    queue.add(201, listener);
    queue.tell(new IOException("ended"));
    assertEquals(List.of(200L), notified);
    assertEquals(List.of(201L), failed);
  }
}
