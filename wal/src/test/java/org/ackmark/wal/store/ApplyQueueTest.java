package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.wal.AcknowledgesByWatermark;
import org.ackmark.wal.Seeds;
import org.ackmark.wal.Wal;
import org.junit.jupiter.api.Test;

/** Drives the queue from one thread, over a log whose watermark the test moves. */
class ApplyQueueTest {
  private static final int KEYS = 5;

  private long appendedLsn;
  private long durableLsn;
  private boolean shortOfMemory;
  private final List<ApplyQueue.PendingWrite> writes = new ArrayList<>();
  private ApplyQueue queue =
      new ApplyQueue(log(Wal.class, AcknowledgesByWatermark.class), StoreState.EMPTY);

  private Wal log(Class<?>... types) {
    return (Wal)
        Proxy.newProxyInstance(
            Wal.class.getClassLoader(),
            types,
            (_, method, _) ->
                switch (method.getName()) {
                  case "append" -> ++appendedLsn;
                  case "durableLsn" -> durableLsn();
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private long durableLsn() {
    if (shortOfMemory) {
      throw new OutOfMemoryError("planned, for whoever asks for a whole group");
    }
    return durableLsn;
  }

  /** Each version is given twice, so only every other write of a key takes effect. */
  private static Batch batch(long lsn) {
    return Batch.putIfNewer(key(lsn), Bytes.utf8("" + lsn), 1 + (lsn - 1) / (2 * KEYS));
  }

  private static Bytes key(long lsn) {
    return Bytes.utf8("k" + lsn % KEYS);
  }

  private void append(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      writes.add(new ApplyQueue.PendingWrite(batch(appendedLsn + 1)));
      queue.append(writes.getLast());
      queue.prepare(writes.getLast());
    }
  }

  @Test
  void shouldShowAWholeGroupAtItsFirstAcknowledgement() throws IOException {
    append(30);
    durableLsn = 20;
    assertTrue(queue.acknowledged(writes.getFirst()));
    assertEquals(20, queue.visible().lsn());
  }

  @Test
  void shouldNotRunAheadOfAWrapperThatAcknowledgesLaterThanItsLog() throws IOException {
    queue = new ApplyQueue(log(Wal.class), StoreState.EMPTY);
    append(30);
    durableLsn = 20;
    assertTrue(queue.acknowledged(writes.get(1)));
    assertEquals(2, queue.visible().lsn());
  }

  @Test
  void shouldApplyWritesOneByOneWhenMemoryIsTooShortForTheirGroup() throws IOException {
    append(30);
    durableLsn = 30;
    shortOfMemory = true;
    assertTrue(queue.acknowledged(writes.get(11)));
    assertEquals(12, queue.visible().lsn());
  }

  @Test
  void shouldShowNoWriteBeforeItIsAcknowledgedHoweverFarItWasPrepared() throws IOException {
    SplittableRandom random = new SplittableRandom(Seeds.of(ApplyQueueTest.class));
    StateMachine model = new StateMachine();
    int overshot = 0;
    int used = 0;
    for (int round = 0; round < 500; round++) {
      append(1 + random.nextInt(40));
      assertEquals(durableLsn, queue.visible().lsn());
      long preparedLsn = queue.preparedLsn();
      long before = durableLsn;
      durableLsn = random.nextBoolean() ? appendedLsn : random.nextLong(before, appendedLsn) + 1;
      overshot += preparedLsn > durableLsn ? 1 : 0;
      used += preparedLsn > before && preparedLsn <= durableLsn ? 1 : 0;
      for (long lsn = before + 1; lsn <= durableLsn; lsn++) {
        assertEquals(model.apply(lsn, batch(lsn)), queue.acknowledged(writes.get((int) lsn - 1)));
      }
      assertEquals(
          model.scan(Bytes.EMPTY, Bytes.EMPTY, KEYS),
          queue.visible().scan(Bytes.EMPTY, Bytes.EMPTY, KEYS));
    }
    assertTrue(overshot > 10 && used > 10, "vacuous: overshot=" + overshot + " used=" + used);
  }
}
