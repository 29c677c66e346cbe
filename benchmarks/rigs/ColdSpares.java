import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;

/**
 * Compares a recycling log whose spares stay in the page cache with one whose spares are evicted,
 * as under memory pressure. The two take turns in one JVM. Needs Linux and GNU dd.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/ColdSpares.java DIR group 64
 * </pre>
 *
 * <p>DIR must not exist. The last argument is the number of records in flight.
 */
public final class ColdSpares {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final int SPARES = 12;
  private static final int RECORD_BYTES = 1024;

  /** Fewer segments than there are spares, so that a turn uses only those that were evicted. */
  private static final int TURN_RECORDS = 4 * SEGMENT_BYTES / RECORD_BYTES;

  private static final int WARM_UP_TURNS = 6;
  private static final int TURNS = 25;

  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectory(Path.of(arguments[0]));
    WalOptions options =
        WalOptions.of(Variant.labelled(arguments[1]).orElseThrow())
            .withSegmentBytes(SEGMENT_BYTES)
            .withPreallocation(Preallocation.RECYCLED, 2 * SPARES);
    int inFlight = Integer.parseInt(arguments[2]);
    Path evicted = directory.resolve("evicted");
    double[] ratios = new double[TURNS];
    long readBytes = 0;
    try (Wal warm = open(directory.resolve("cached"), options);
        Wal cold = open(evicted, options)) {
      for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
        evictSpares(evicted);
        long warmNs = turn % 2 == 0 ? load(warm, inFlight) : 0;
        long before = readBytesOfCommits();
        long coldNs = load(cold, inFlight);
        long read = readBytesOfCommits() - before;
        warmNs = turn % 2 == 0 ? warmNs : load(warm, inFlight);
        if (turn >= 0) {
          ratios[turn] = (double) warmNs / coldNs;
          readBytes += read;
        }
      }
    }
    Arrays.sort(ratios);
    System.out.printf(
        "evicted / cached: %.2f (quartiles %.2f to %.2f); commits read %d bytes a record%n",
        ratios[TURNS / 2],
        ratios[TURNS / 4],
        ratios[3 * TURNS / 4],
        readBytes / TURNS / TURN_RECORDS);
  }

  private static Wal open(Path directory, WalOptions options) throws IOException {
    Wal.open(directory, options.withPreallocation(Preallocation.PREPARED, SPARES)).close();
    return Wal.open(directory, options);
  }

  /** Returns the time for one turn's records. The log is then cleaned. */
  private static long load(Wal log, int inFlight) throws Exception {
    byte[] record = new byte[RECORD_BYTES];
    new Random(1).nextBytes(record);
    Semaphore room = new Semaphore(inFlight);
    Thread.sleep(30); // until the other log has retired its segments
    long startNs = System.nanoTime();
    for (int i = 0; i < TURN_RECORDS; i++) {
      room.acquire();
      log.commit(log.append(ByteBuffer.wrap(record)), (_, _) -> room.release());
    }
    room.acquire(inFlight);
    long ns = System.nanoTime() - startNs;
    log.await(log.appendedLsn(), Level.SYNCED); // throws if the log has failed
    log.truncateBefore(log.durableLsn());
    return ns;
  }

  private static void evictSpares(Path directory) throws Exception {
    Thread.sleep(100); // segments are retired and renamed in the background
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().matches("(spare|prepared)-.*")
            && new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0").start().waitFor()
                != 0) {
          throw new IOException("dd could not evict " + file);
        }
      }
    }
  }

  /** What the kernel has read for all threads but the one that prepares segments. */
  private static long readBytesOfCommits() throws IOException {
    long bytes = 0;
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      for (Path thread : threads.toList()) {
        if (Files.readString(thread.resolve("comm")).matches("(?s)(java|ackmark-(?!segm)).*")) {
          for (String line : Files.readAllLines(thread.resolve("io"))) {
            bytes += line.startsWith("read_bytes") ? Long.parseLong(line.split(" ")[1]) : 0;
          }
        }
      }
    }
    return bytes;
  }
}
