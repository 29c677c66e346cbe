import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

import module java.management;

/**
 * Prints the live memory of a store, on and off the heap, as a multiple of its keys and values, and
 * the time to reopen it from a snapshot and a log with half as many puts as there are keys.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/StoreSize.java DIR KEYS OVERWRITES
 * </pre>
 *
 * <p>Keys have 16 bytes and values 100. Each is overwritten OVERWRITES times. If DIR exists, the
 * store is only reopened, so the first of the three times is that of a new JVM. To compare builds,
 * alternate their class paths on one DIR.
 */
void main(String[] words) throws Exception {
  Path directory = Path.of(words[0]);
  int keys = Integer.parseInt(words[1]);
  if (Files.notExists(directory)) {
    write(Files.createDirectory(directory), keys, Integer.parseInt(words[2]), liveBytes());
  }
  for (int i = 0; i < 3; i++) {
    reopen(directory, keys);
  }
}

void reopen(Path directory, int keys) throws Exception {
  long emptyBytes = liveBytes(); // also frees the last store, whose heap this one would not use
  long startNs = System.nanoTime();
  try (LogStore store = open(directory)) {
    IO.println("reopened in %.2f s".formatted((System.nanoTime() - startNs) / 1e9));
    weigh("reopened", keys, emptyBytes);
    store.get(key(keys - 1)).orElseThrow();
  }
}

void write(Path directory, int keys, int overwrites, long emptyBytes) throws Exception {
  Bytes value = Bytes.of(new byte[100]);
  try (LogStore store = open(directory)) {
    for (int round = 0; round <= overwrites; round++) {
      for (int first = 0; first < keys; first += 1000) {
        Batch.Builder batch = Batch.builder();
        IntStream.range(first, Math.min(keys, first + 1000))
            .forEach(n -> batch.put(key(n), Bytes.of(value.toArray())));
        store.write(batch.build());
      }
      store.snapshot();
      if (round == 0 || round == overwrites) {
        weigh("overwritten " + round + " times", keys, emptyBytes);
      }
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < keys / 2; i++) {
      store.putAsync(key(random.nextInt(keys)), value);
    }
    store.put(key(0), value); // fails if one of them has failed
  }
}

LogStore open(Path directory) throws IOException {
  LogOpener log = LogOpener.of(WalOptions.of(Variant.GROUP));
  return LogStore.open(new PosixDisk(directory), log, StoreOptions.MANUAL);
}

Bytes key(long n) {
  return Bytes.of(ByteBuffer.allocate(16).putLong(n * 0x9e37_79b9_7f4a_7c15L).putLong(n).array());
}

void weigh(String when, int keys, long emptyBytes) throws InterruptedException {
  long bytes = liveBytes() - emptyBytes;
  IO.println("%s: %,d MiB, %.2f times".formatted(when, bytes >> 20, bytes / (116.0 * keys)));
}

long liveBytes() throws InterruptedException {
  System.gc();
  Thread.sleep(100); // another thread frees direct buffers
  return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
      + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
          .mapToLong(BufferPoolMXBean::getMemoryUsed)
          .sum();
}
