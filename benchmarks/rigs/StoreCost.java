import module java.base;

import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;

/**
 * For each row of {@code run tradeoffs}, prints the share of the bare log's rate that the store
 * keeps, and the share that a plain sorted map on the same log keeps. They have 64 puts in flight, and
 * take turns of 60 ms. Cleaning is not timed.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/StoreCost.java DIR [COPIES...]
 * </pre>
 *
 * <p>DIR must not exist. The map has no batches, consistent scans or back pressure.
 */
void main(String[] words) throws Exception {
  Path directory = Files.createDirectory(Path.of(words[0]));
  for (String copies : words.length > 1 ? List.of(words).subList(1, words.length) : List.of("1", "3", "5")) {
    for (Variant variant : List.of(Variant.SYNC, Variant.GROUP, Variant.ASYNC, Variant.MMAP)) {
      int n = Integer.parseInt(copies);
      try (OpenedLog bare = open(directory, variant, n, false);
          OpenedLog stored = open(directory, variant, n, true)) {
        IO.println("%-5s on %s: %s".formatted(variant.label(), n, compare(bare.log(), (LogStore) stored.store())));
      }
    }
  }
}

static final int IN_FLIGHT = 64;
static final int TURNS = 21;
static final int WARMING_TURNS = 15;
static final Bytes[] KEYS = IntStream.range(0, 1000).mapToObj(n -> Bytes.utf8("%016d".formatted(n))).toArray(Bytes[]::new);

interface Put {
  void start(Bytes key, ByteBuffer value, Consumer<Throwable> done) throws IOException;
}

OpenedLog open(Path directory, Variant variant, int n, boolean store) throws Exception {
  String level = variant.level().name().toLowerCase(Locale.ROOT);
  String label = n == 1 ? Replication.NONE : "log-%s-%s-%<s-%s-loopback".formatted(n, n / 2 + 1, level);
  WalOptions options = WalOptions.of(variant).withSegmentBytes(8 << 20).withPreallocation(Preallocation.PREPARED, n == 1 ? 12 : 3);
  String folder = Files.createTempDirectory(directory, "log").toString();
  MeasuredLog log = new MeasuredLog(options, null, folder, 1024, Replication.labelled(label).orElse(null), null, null, null);
  return OpenedLog.of(log, PosixDisk::new, store);
}

String compare(Wal log, LogStore store) throws Exception {
  Map<Bytes, Bytes> map = new ConcurrentSkipListMap<>();
  List<Put> ways = List.of(
      (_, record, done) -> log.commit(log.append(record), (_, failure) -> done.accept(failure)),
      (key, value, done) -> store.putAsync(key, Bytes.of(value)).whenComplete((_, failure) -> done.accept(failure)),
      (key, given, done) -> {
        Bytes value = Bytes.of(given);
        ByteBuffer record = ByteBuffer.allocate(key.sizeBytes() + value.sizeBytes());
        log.commit(log.append(record.put(key.toBuffer()).put(value.toBuffer()).flip()), (_, failure) -> {
          map.put(key, value);
          done.accept(failure);
        });
      });
  double[][] rates = new double[TURNS][ways.size()];
  for (int turn = -WARMING_TURNS; turn < TURNS; turn++) {
    for (int i = 0; i < ways.size(); i++) {
      int way = Math.floorMod(turn + i, ways.size());
      rates[Math.max(0, turn)][way] = rate(ways.get(way));
      log.await(log.appendedLsn(), Level.SYNCED);
      log.truncateBefore(log.durableLsn());
      store.snapshot();
      Thread.sleep(15); // segments are recycled in the background
    }
  }
  return "log %,.0f/s, store %s, map %s".formatted(sorted(rates, r -> r[0])[TURNS / 2], share(rates, 1), share(rates, 2));
}

/** The median and the quartiles. */
String share(double[][] rates, int way) {
  double[] shares = sorted(rates, r -> r[way] / r[0]);
  return "%.2f (%.2f to %.2f)".formatted(shares[TURNS / 2], shares[TURNS / 4], shares[3 * TURNS / 4]);
}

double[] sorted(double[][] rates, ToDoubleFunction<double[]> figure) {
  return Arrays.stream(rates).mapToDouble(figure).sorted().toArray();
}

double rate(Put put) throws Exception {
  long startNs = System.nanoTime();
  List<Slot> slots = Stream.generate(() -> new Slot(put, startNs + 60_000_000)).limit(IN_FLIGHT).toList();
  slots.forEach(slot -> slot.accept(null));
  return slots.stream().mapToLong(slot -> slot.puts.join()).sum() * 1e9 / (System.nanoTime() - startNs);
}

/** One put in flight. */
static final class Slot implements Consumer<Throwable> {
  final CompletableFuture<Long> puts = new CompletableFuture<>();
  private final RandomBytes values = new RandomBytes(1024);
  private final Put put;
  private final long endNs;
  private long count;

  Slot(Put put, long endNs) {
    this.put = put;
    this.endNs = endNs;
  }

  @Override
  public void accept(Throwable failure) {
    try {
      if (failure != null) {
        puts.completeExceptionally(failure);
      } else if (count > 0 && System.nanoTime() > endNs) {
        puts.complete(count);
      } else {
        count++;
        put.start(KEYS[ThreadLocalRandom.current().nextInt(KEYS.length)], values.next(), this);
      }
    } catch (IOException | RuntimeException e) {
      puts.completeExceptionally(e);
    }
  }
}
