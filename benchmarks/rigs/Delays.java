import module java.base;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;

/**
 * Compares the group delay that a log has chosen with fixed delays. The log {@code auto} stays open,
 * and is measured after it has settled. The others are measured in their first three seconds.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/Delays.java DIR RATE...
 * </pre>
 *
 * <p>DIR must not exist. Records of 1 KiB arrive at random, RATE in a second, and their response
 * time counts from when they were due.
 */
public final class Delays {
  private static final long[] DELAYS_NS = {WalOptions.AUTO_DELAY, WalOptions.AUTO_DELAY, 0, 800_000, 1_130_000, 1_600_000};
  private static final int NEW_AUTO = 1; // its index
  private static final long TURN_NS = 1_000_000_000;
  private static final int SETTLING_TURNS = 20;
  private static final int TURNS = 9;

  public static void main(String[] words) throws Exception {
    Path directory = Files.createDirectory(Path.of(words[0]));
    for (String rate : List.of(words).subList(1, words.length)) {
      compare(directory.resolve(rate), Double.parseDouble(rate));
    }
  }

  private static Wal open(Path directory, int index) throws IOException {
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(16 << 20).withPreallocation(Preallocation.RECYCLED, 8);
    return Wal.open(directory.resolve("log" + index), options.withGroup(options.groupCapBytes(), DELAYS_NS[index], options.groupSiblings()));
  }

  private static void compare(Path directory, double perSecond) throws Exception {
    List<Wal> logs = new ArrayList<>();
    for (int i = 0; i < DELAYS_NS.length; i++) {
      logs.add(open(directory, i));
      for (int turn = 0; turn < (i == 0 ? SETTLING_TURNS : 2); turn++) {
        turn(logs.get(i), perSecond);
      }
    }
    Histogram[][] turns = new Histogram[logs.size()][TURNS];
    for (int turn = 0; turn < TURNS; turn++) {
      for (int i = 0; i < logs.size(); i++) {
        int log = (turn + i) % logs.size();
        if (log >= NEW_AUTO && turn % 3 == 0) {
          logs.get(log).close();
          logs.set(log, open(directory, log));
        }
        turns[log][turn] = turn(logs.get(log), perSecond);
      }
    }
    for (int i = 0; i < logs.size(); i++) {
      logs.get(i).close();
      Histogram all = new Histogram(3);
      Stream.of(turns[i]).forEach(all::add);
      double[] p99Ms = Stream.of(turns[i]).mapToDouble(each -> each.getValueAtPercentile(99) / 1e6).sorted().toArray();
      System.out.printf(
          "%,.0f/s %8s: p50 %.2f ms, p99 %.2f ms; median p99 of the turns %.2f ms (quartiles %.2f to %.2f)%n",
          perSecond,
          i <= NEW_AUTO ? (i == NEW_AUTO ? "new auto" : "auto") : DELAYS_NS[i] / 1000 + " us",
          all.getValueAtPercentile(50) / 1e6,
          all.getValueAtPercentile(99) / 1e6,
          p99Ms[TURNS / 2],
          p99Ms[TURNS / 4],
          p99Ms[3 * TURNS / 4]);
    }
  }

  private static Histogram turn(Wal log, double perSecond) throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    byte[] payload = new byte[1024];
    random.nextBytes(payload);
    Recorder times = new Recorder(3);
    Semaphore answered = new Semaphore(0);
    Thread cleaner = Thread.ofPlatform().start(() -> clean(log));
    long startNs = System.nanoTime();
    int sent = 0;
    for (double atNs = 0; atNs < TURN_NS; atNs += random.nextExponential() * 1e9 / perSecond, sent++) {
      long dueNs = startNs + (long) atNs;
      for (long earlyNs; (earlyNs = dueNs - System.nanoTime()) > 0; ) {
        LockSupport.parkNanos(earlyNs);
      }
      log.commit(
          log.append(ByteBuffer.wrap(payload)),
          (_, _) -> {
            times.recordValue(System.nanoTime() - dueNs);
            answered.release();
          });
    }
    answered.acquire(sent);
    cleaner.join();
    log.commit(log.appendedLsn()); // throws if the log has failed
    return times.getIntervalHistogram();
  }

  private static void clean(Wal log) {
    try {
      for (long endNs = System.nanoTime() + TURN_NS; System.nanoTime() < endNs; Thread.sleep(20)) {
        if (log.durableLsn() - log.firstLsn() > 32_000) {
          log.truncateBefore(log.durableLsn());
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
