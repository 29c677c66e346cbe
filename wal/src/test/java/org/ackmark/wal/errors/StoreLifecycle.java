package org.ackmark.wal.errors;

import static org.ackmark.wal.errors.ShortOfMemory.attempt;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/** A store is opened, written to by two threads, closed, and opened again. */
public final class StoreLifecycle implements Callable<Void> {
  private final WalOptions options;

  /** Takes the label of a variant, whose class is another one in this class loader. */
  public StoreLifecycle(String variant) {
    this.options = LogLifecycle.small(variant);
  }

  @Override
  public Void call() throws Exception {
    return ShortOfMemory.inBackground(this::live).call();
  }

  private LogStore open(Disk disk) throws IOException {
    return LogStore.open(
        disk, LogOpener.of(options), StoreOptions.MANUAL.withSnapshotEveryRecords(5));
  }

  private void live() throws Exception {
    SimDisk disk = new SimDisk("sim");
    LogStore[] opened = {null};
    if (!attempt(() -> opened[0] = open(disk))) {
      Heap.recover();
      opened[0] = open(disk);
    }
    LogStore store = opened[0];
    Set<String> written = ConcurrentHashMap.newKeySet();
    Callable<Void> other = ShortOfMemory.inBackground(() -> putSome(store, "a", written));
    putSome(store, "b", written);
    other.call();
    attempt(store::snapshot);
    putSome(store, "c", written);
    ShortOfMemory.close(store);
    try (LogStore again = open(disk)) {
      for (String key : written) {
        assertTrue(again.get(Bytes.utf8(key)).isPresent(), "lost: key=" + key);
      }
    }
  }

  private static void putSome(LogStore store, String prefix, Set<String> written) {
    for (int i = 0; i < 4; i++) {
      String key = prefix + i;
      boolean blocks = i % 2 == 0;
      attempt(() -> {
        Bytes value = Bytes.of(new byte[3000]);
        if (blocks) {
          store.put(Bytes.utf8(key), value);
        } else {
          store.putAsync(Bytes.utf8(key), value).toCompletableFuture().get();
        }
        written.add(key);
        assertTrue(store.get(Bytes.utf8(key)).isPresent(), "hidden: key=" + key);
      });
    }
  }
}
