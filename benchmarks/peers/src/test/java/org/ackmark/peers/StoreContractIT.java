package org.ackmark.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.spi.LogProvider;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreContractIT {
  private static final int KEYS = 300; // their last bytes pass 127, where signed orders differ

  @TempDir private Path folder;

  private ForeignStore open(String name) throws Exception {
    return ServiceLoader.load(LogProvider.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(peer -> peer.name().equals(name))
        .flatMap(peer -> peer.store().stream())
        .findFirst()
        .orElseThrow()
        .open(folder);
  }

  private static Bytes number(int n) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(0, n));
  }

  private static List<Entry> entries(int from, int to) {
    return IntStream.range(from, to).mapToObj(n -> new Entry(number(n), number(-n), 0)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb", "h2"})
  void shouldHoldTheLastPutOfEachKeyInOrderWhenItIsOpenedAgain(String name) throws Exception {
    try (ForeignStore store = open(name)) {
      List<CompletableFuture<Boolean>> puts = new ArrayList<>();
      for (int n = KEYS - 1; n >= 0; n--) {
        puts.add(store.putAsync(number(n), Bytes.utf8("old")).toCompletableFuture());
        puts.add(store.putAsync(number(n), number(-n)).toCompletableFuture());
      }
      puts.forEach(CompletableFuture::join);
      store.put(number(KEYS), number(-KEYS));
      assertEquals(2 * KEYS + 1, store.puts());
      assertEquals(Optional.of(number(-KEYS)), store.get(number(KEYS)));
      assertThrows(UnsupportedOperationException.class, () -> store.delete(number(1)));
    }
    try (ForeignStore store = open(name)) {
      assertEquals(entries(0, KEYS + 1), store.scan(Bytes.EMPTY, Bytes.EMPTY, 1_000));
      assertEquals(entries(100, 200), store.scan(number(100), Bytes.EMPTY, 100));
      assertEquals(entries(100, 110), store.scan(number(100), number(110), 100));
      assertEquals(Optional.empty(), store.get(number(KEYS + 1)));
      assertEquals(!name.equals("h2"), store.nativeBytes() > 0);
    }
    ForeignStore closed = open(name);
    closed.close();
    assertThrows(IOException.class, () -> closed.get(number(1)));
  }
}
