import module java.base;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Compares the store on {@code async} with async-puts.c, which does the least that such a put needs.
 *
 * <pre>
 *   cc -O2 -msse4.2 -pthread benchmarks/rigs/async-puts.c -o async-puts
 *   java @jvm.options -Xms384m -XX:+AlwaysPreTouch -XX:GCTimeRatio=1 -cp 'benchmarks/target/launcher/lib/*' \
 *     benchmarks/rigs/AsyncPuts.java DIR ./async-puts
 * </pre>
 *
 * <p>DIR must not exist. As in {@code ackmark run tradeoffs}, 64 puts of 1 KiB to 1,000 keys are in
 * flight, and the store takes snapshots. The two take turns, and each round prints both rates, their
 * ratio, and what the JVM has allocated for a put.
 */
public final class AsyncPuts {
  private static final int IN_FLIGHT = 64;
  private static final int KEYS = 1000;
  private static final int VALUES = 4096;
  private static final int ROUNDS = 6;
  private static final long WARM_UP_MS = 8000;
  private static final long TURN_MS = 700;

  private final LogStore store;
  private final Bytes[] values = Stream.generate(AsyncPuts::randomValue).limit(VALUES).toArray(Bytes[]::new);
  private final Semaphore ended = new Semaphore(0);
  private final BiConsumer<Boolean, Throwable> putNext = this::putNext;
  private volatile boolean over;
  private int nextValue; // a race only repeats a value

  private AsyncPuts(LogStore store) {
    this.store = store;
  }

  private static Bytes randomValue() {
    byte[] value = new byte[1024];
    ThreadLocalRandom.current().nextBytes(value);
    return Bytes.of(value);
  }

  public static void main(String[] words) throws Exception {
    Path directory = Files.createDirectory(Path.of(words[0]));
    PosixDisk disk = new PosixDisk(Files.createDirectory(directory.resolve("store")));
    WalOptions options = WalOptions.of(Variant.ASYNC).withPreallocation(Preallocation.RECYCLED, 8);
    ProcessBuilder plain = new ProcessBuilder(words[1], directory.resolve("plain").toString(), "" + TURN_MS / 1e3);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    try (LogStore store = LogStore.open(disk, LogOpener.of(options), StoreOptions.BOUNDED)) {
      AsyncPuts load = new AsyncPuts(store);
      load.run(WARM_UP_MS);
      for (int round = 0; round < ROUNDS; round++) {
        long bytesBefore = threads.getTotalThreadAllocatedBytes();
        long startNs = System.nanoTime();
        long puts = load.run(TURN_MS);
        double rate = puts * 1e9 / (System.nanoTime() - startNs);
        long bytes = threads.getTotalThreadAllocatedBytes() - bytesBefore;
        double plainRate = Double.parseDouble(plain.start().inputReader().readLine());
        System.out.printf("store %,9.0f/s  C %,9.0f/s  ratio %.2f  %,d bytes/put%n", rate, plainRate, rate / plainRate, bytes / puts);
      }
    }
  }

  /** Returns the number of puts. */
  private long run(long ms) throws InterruptedException {
    long before = store.visibleLsn();
    over = false;
    for (int i = 0; i < IN_FLIGHT; i++) {
      putNext(true, null);
    }
    Thread.sleep(ms);
    over = true;
    ended.acquire(IN_FLIGHT);
    return store.visibleLsn() - before;
  }

  private void putNext(Boolean tookEffect, Throwable failure) {
    if (failure != null) {
      failure.printStackTrace();
      Runtime.getRuntime().halt(2);
    } else if (over) {
      ended.release();
    } else {
      Bytes key = Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(0, ThreadLocalRandom.current().nextInt(KEYS)));
      store.putAsync(key, values[nextValue++ & (VALUES - 1)]).whenComplete(putNext);
    }
  }
}
