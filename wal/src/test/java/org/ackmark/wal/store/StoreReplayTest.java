package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StoreReplayTest {
  @Test
  void shouldNotReorderRecordsBetweenItsTwoThreads() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Map<Bytes, Integer> expected = new HashMap<>();
    try (StoreReplay replay = new StoreReplay(new StoreState(0, 0, Table.EMPTY))) {
      for (int lsn = 1; lsn <= 30_000; lsn++) {
        Bytes key = Bytes.of(new byte[] {(byte) random.nextInt(200)});
        int bytes = lsn % 14_000 == 0 ? 2 << 20 : random.nextInt(2_000);
        Batch put = Batch.builder().put(key, Bytes.of(new byte[bytes])).build();
        replay.visit(lsn, StoreRecord.encode(put));
        expected.put(key, bytes);
      }
      Table table = replay.state().table();
      assertEquals(expected.size(), table.size());
      expected.forEach(
          (key, bytes) -> assertEquals(bytes, Cells.value(table.find(key)).sizeBytes()));
    }
  }
}
