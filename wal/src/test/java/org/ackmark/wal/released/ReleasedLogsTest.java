package org.ackmark.wal.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.wal.Harness.Home;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.store.Versioned;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a released version wrote opens whole under every variant, and goes on from there. */
class ReleasedLogsTest {
  private static final byte[] NEW = {1, 2, 3};

  @TempDir private Path temporary;

  @SuppressWarnings("EnumOrdinal") // any spread does
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MEMORY")
  void shouldOpenReleasedLogsWhole(Variant variant) throws Exception {
    for (LogSample sample : LogSample.ALL) {
      try {
        // One of them on a real disk: many syncs take long where others use it.
        boolean real = sample.equals(LogSample.ALL.get(variant.ordinal() % LogSample.ALL.size()));
        Disk disk = unpacked(sample.name(), variant, real ? Home.POSIX : Home.SIM);
        try (Wal wal = Wal.open(disk, LogSample.options(variant))) {
          requireContents(sample, wal);
          assertEquals(sample.lastLsn() + 1, wal.append(ByteBuffer.wrap(NEW)));
          wal.commit(sample.lastLsn() + 1);
        }
        try (Wal wal = Wal.open(disk, LogSample.options(variant))) {
          assertEquals(sample.lastLsn() + 1, wal.appendedLsn());
          requireContents(sample, wal);
        }
      } catch (IOException | AssertionError e) {
        throw new AssertionError(sample.name() + ": " + e.getMessage(), e);
      }
    }
  }

  private static void requireContents(LogSample sample, Wal wal) throws IOException {
    assertEquals(sample.firstLsn(), wal.firstLsn());
    long[] next = {sample.firstLsn()};
    long last =
        wal.replay(
            sample.firstLsn(),
            (lsn, record) -> {
              assertEquals(next[0]++, lsn);
              byte[] bytes = new byte[record.remaining()];
              record.get(bytes);
              assertArrayEquals(
                  lsn <= sample.lastLsn() ? sample.record(lsn) : NEW, bytes, "lsn=" + lsn);
            });
    assertTrue(last >= sample.lastLsn(), "it ends at lsn=" + last);
    assertEquals(wal.appendedLsn(), last);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MEMORY")
  void shouldOpenAReleasedStoreWhole(Variant variant) throws Exception {
    Disk disk = unpacked("store", variant, Home.SIM);
    LogOpener opener = LogOpener.of(LogSample.options(variant));
    for (int opening = 0; opening < 2; opening++) {
      try (LogStore store = LogStore.open(disk, opener, StoreOptions.MANUAL)) {
        assertEquals(100, store.recovery().snapshotLsn());
        requireEntries(store);
        store.put(Bytes.utf8("opened"), Bytes.utf8("once more"));
      }
    }
  }

  private static void requireEntries(LogStore store) throws IOException {
    List<Bytes> expected =
        IntStream.range(0, 100)
            .filter(i -> i != 30 && i != 31)
            .mapToObj(i -> LogSample.value(i, i < 30 ? 2 : 1))
            .toList();
    List<Entry> entries = store.scan(LogSample.key(0), Bytes.utf8("key-99 and all before"), 1000);
    assertEquals(expected, entries.stream().map(Entry::value).toList());
    Versioned deleted = store.read(LogSample.key(30));
    assertTrue(deleted.value().isEmpty());
    assertEquals(5, deleted.version(), "a tombstone keeps the version");
  }

  /** The comparison with what is expected can fail. */
  @Test
  void shouldNoticeAReleasedLogThatLostItsEnd() throws Exception {
    LogSample sample = LogSample.ALL.getFirst();
    Disk disk = unpacked(sample.name(), Variant.GROUP, Home.SIM);
    try (Wal wal = Wal.open(disk, LogSample.options(Variant.GROUP))) {
      wal.truncateAfter(sample.lastLsn() - 1);
      AssertionError error = assertThrows(AssertionError.class, () -> requireContents(sample, wal));
      assertFalse(error.getMessage().isEmpty());
    }
  }

  private Disk unpacked(String name, Variant variant, Home home) throws IOException {
    Disk disk = home.disk(temporary, variant);
    LogSample.unpack(name, "", disk);
    return disk;
  }
}
