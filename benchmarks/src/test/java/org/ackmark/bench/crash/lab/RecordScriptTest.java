package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HashMap;
import java.util.Map;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.junit.jupiter.api.Test;

class RecordScriptTest {
  private static final RecordScript SCRIPT = new RecordScript(20261217, 40);

  @Test
  void shouldComputeTheStateAfterAnyRecordWithoutHavingWrittenOne() {
    Map<Bytes, Bytes> state = new HashMap<>();
    for (long lsn = 1; lsn <= 300; lsn++) {
      for (Change change : SCRIPT.batch(lsn).changes()) {
        if (change instanceof Change.Put put) {
          state.put(put.key(), put.value());
        } else {
          state.remove(change.key());
        }
      }
      assertEquals(state, SCRIPT.stateAfter(lsn), "lsn=" + lsn);
    }
  }

  @Test
  void shouldWriteOtherRecordsAfterACutAndTheSameBeforeIt() {
    RecordScript once = SCRIPT.resumedAfter(10);
    RecordScript twice = once.resumedAfter(5);

    assertEquals(SCRIPT.batch(10), once.batch(10));
    assertNotEquals(SCRIPT.batch(11), once.batch(11));
    assertEquals(SCRIPT.batch(5), twice.batch(5));
    assertNotEquals(SCRIPT.batch(6), twice.batch(6));
    assertNotEquals(once.batch(11), twice.batch(11));
  }
}
