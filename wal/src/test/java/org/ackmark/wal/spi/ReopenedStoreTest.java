package org.ackmark.wal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store on a third-party log opens with all of its keys, or not at all. */
class ReopenedStoreTest {
  private final List<ByteBuffer> records = new ArrayList<>();
  private final SimDisk disk = new SimDisk("snapshots");

  private final class Listed implements GroupedLog.Store, LogProvider {
    private final boolean removes;

    Listed(boolean removes) {
      this.removes = removes;
    }

    @Override
    public String name() {
      return "listed";
    }

    @Override
    public Guarantee guarantee() {
      return Guarantee.POWER_LOSS;
    }

    @Override
    public boolean removesRecords() {
      return removes;
    }

    @Override
    public ForeignLog open(Path unused) {
      return new GroupedLog(this);
    }

    @Override
    public long records() {
      return records.size();
    }

    @Override
    public void write(RecordGroup group) {
      for (int i = 0; i < group.size(); i++) {
        ByteBuffer record = group.record(i);
        records.add(ByteBuffer.allocate(record.remaining()).put(record).flip());
      }
    }

    @Override
    public void replay(RecordVisitor visitor) throws IOException {
      for (int i = 0; i < records.size(); i++) {
        visitor.visit(i + 1L, records.get(i).duplicate());
      }
    }

    @Override
    public void removeBefore(long number) {
      records.subList(0, (int) number - 1).clear();
    }

    @Override
    public void close() {}
  }

  private LogStore open(boolean removes) throws IOException {
    Listed log = new Listed(removes);
    return LogStore.open(disk, (_, _) -> new ForeignWal(log, log.open(null)), StoreOptions.MANUAL);
  }

  private void fill(boolean removes, boolean snapshots) throws Exception {
    try (LogStore store = open(removes)) {
      for (int i = 0; i < 30; i++) {
        store.put(Bytes.utf8("key" + i), Bytes.EMPTY);
        if (i == 9 && snapshots) {
          store.snapshot();
        }
      }
    }
  }

  @Test
  void shouldNotSkipRecordsThatWereRenumbered() throws Exception {
    fill(true, true);

    String message = assertThrows(IOException.class, () -> open(true)).getMessage();
    assertTrue(message.contains("log=listed may have removed records"), message);
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void shouldNotRefuseALogThatHasRemovedNothing(boolean removes, boolean snapshots)
      throws Exception {
    fill(removes, snapshots);

    try (LogStore store = open(removes)) {
      assertEquals(30, store.scan(Bytes.EMPTY, Bytes.EMPTY, 99).size());
    }
  }
}
