import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * A small log that keeps what it acknowledges. Replace it by yours, or let it call yours. In the
 * folder of the command {@code ackmark}:
 *
 * <pre>
 *   javac --release 25 -cp 'app/lib/*' my-log/MyLog.java
 *   ./ackmark crash --log-path my-log --variant my-log
 * </pre>
 */
public final class MyLog implements LogProvider {
  @Override
  public String name() {
    return "my-log";
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS; // ackmark crash tests whether that is so
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return new OneFile(directory);
  }

  /** Lets {@code --shards} open the log in several directories at once. */
  @Override
  public boolean allowsSeveralInstances() {
    return true;
  }

  /** {@code ackmark tune} chooses among these and the log above. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(new WithInterval(name() + "-200ms", Duration.ofMillis(200)));
  }

  /** The same log, which acknowledges at once, and syncs within an interval. */
  private record WithInterval(String name, Duration interval) implements LogProvider {
    @Override
    public Guarantee guarantee() {
      return Guarantee.PROCESS_CRASH;
    }

    @Override
    public Optional<Duration> lossWindow() {
      return Optional.of(interval.multipliedBy(3)); // leaves time for the sync itself
    }

    @Override
    public Optional<String> settings() {
      return Optional.of("syncIntervalMs=" + interval.toMillis());
    }

    @Override
    public boolean allowsSeveralInstances() {
      return true;
    }

    @Override
    public ForeignLog open(Path directory) throws IOException {
      return new SyncedLater(directory, interval.toNanos());
    }
  }

  private static final class SyncedLater extends OneFile {
    private final long intervalNs;
    private volatile long syncBeganNs = System.nanoTime(); // all earlier records are durable
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    SyncedLater(Path directory, long intervalNs) throws IOException {
      super(directory);
      this.intervalNs = intervalNs;
      timer.schedule(this::tick, intervalNs, TimeUnit.NANOSECONDS);
    }

    /** A failure ends the timer, and the next append reports it. */
    private Object tick() throws IOException {
      long beganNs = System.nanoTime();
      super.await(super.appended);
      syncBeganNs = beganNs;
      return timer.schedule(this::tick, intervalNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void await(long token) throws IOException {
      if (System.nanoTime() - syncBeganNs > 2 * intervalNs) { // or a slow disk would lose more
        super.await(token);
      }
    }

    @Override
    public void close() throws IOException {
      timer.shutdownNow();
      try {
        super.await(super.appended);
      } finally {
        super.close();
      }
    }
  }

  /** Each record in the file is its length, a checksum, and its bytes. */
  private static class OneFile implements ForeignLog {
    private final Path path;
    private final RandomAccessFile file; // an interrupted thread would close a FileChannel
    private final Object syncing = new Object();
    private volatile long appended;
    private volatile long synced; // changed by one thread at a time, as is syncs
    private volatile long syncs;
    private volatile IOException failure; // for good: a second sync can succeed without the data

    OneFile(Path directory) throws IOException {
      path = directory.resolve("my.log");
      file = new RandomAccessFile(path.toFile(), "rw");
      long end = readAll((lsn, record) -> {});
      file.setLength(end); // cuts off a torn record
      file.seek(end);
      file.getFD().sync(); // a killed process may have written records without a sync
      try (FileChannel entries = FileChannel.open(directory)) {
        entries.force(true); // or a crash could take the new file
      }
    }

    @Override
    public synchronized long append(ByteBuffer record) throws IOException {
      byte[] bytes = new byte[record.remaining()];
      record.get(bytes);
      ByteBuffer entry = ByteBuffer.allocate(2 * Integer.BYTES + bytes.length);
      entry.putInt(bytes.length).putInt(checksum(bytes)).put(bytes);
      attempt(() -> file.write(entry.array()));
      return ++appended;
    }

    @Override
    public void await(long token) throws IOException {
      synchronized (syncing) { // one sync serves all threads that wait here
        if (synced < token) {
          long written = appended;
          attempt(() -> file.getFD().sync());
          synced = written;
          syncs++;
        }
      }
    }

    private interface Operation {
      void run() throws IOException;
    }

    private void attempt(Operation operation) throws IOException {
      if (failure != null) {
        throw new IOException("the log has failed before", failure);
      }
      try {
        operation.run();
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }

    @Override
    public void replay(RecordVisitor visitor) throws IOException {
      readAll(visitor);
    }

    /** Reads up to the first torn record, and returns where that begins. */
    private long readAll(RecordVisitor visitor) throws IOException {
      long end = 0;
      try (DataInputStream in =
          new DataInputStream(new BufferedInputStream(new FileInputStream(path.toFile())))) {
        long left = file.length() - 2 * Integer.BYTES;
        for (long lsn = 1; left >= 0; lsn++) {
          int length = in.readInt();
          int checksum = in.readInt();
          if (length < 0 || length > left) {
            break;
          }
          byte[] bytes = in.readNBytes(length);
          if (checksum(bytes) != checksum) {
            break;
          }
          visitor.visit(lsn, ByteBuffer.wrap(bytes));
          end += 2 * Integer.BYTES + length;
          left -= 2 * Integer.BYTES + length;
        }
      }
      return end;
    }

    /** Covers the length too, so that zeros are no record. */
    private static int checksum(byte[] bytes) {
      CRC32 sum = new CRC32();
      sum.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
      sum.update(bytes);
      return (int) sum.getValue();
    }

    @Override
    public long syncs() {
      return syncs;
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
