package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.IntPredicate;
import org.ackmark.bench.machine.SyncCounter.Count;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoneCommitsTest {
  private static final int PAGE_BYTES = 4096;

  /** How a log writes, with the flags that {@code fdinfo} shows. */
  enum Mode {
    BUFFERED("0100001"),
    PADDED("0100001"),
    DIRECT("0140001"),
    DIRECT_DSYNC("0150001"),
    DIRECT_DSYNC_ON_ARM("0610001");

    private final String flags;

    Mode(String flags) {
      this.flags = flags;
    }
  }

  @TempDir private Path root;
  private final Model log = new Model();

  @ParameterizedTest
  @CsvSource({
    "BUFFERED, true, false, 1",
    "BUFFERED, false, false, 0",
    "BUFFERED, false, true, 0",
    "PADDED, false, false, 0",
    "DIRECT, false, false, 0",
    "DIRECT, false, true, 1",
    "DIRECT_DSYNC, false, false, 1"
  })
  void shouldNotCreditTheSyncsOfAnotherProcess(
      Mode mode, boolean syncs, boolean writeThrough, int own) throws Exception {
    log.mode = mode;
    log.syncs = syncs;
    log.writeThrough = writeThrough;
    log.neighbour = _ -> true;
    assertCounts(1, own, true);
  }

  @Test
  void shouldNotCreditABurstThatEndsWithTheCommits() throws Exception {
    log.syncs = false;
    log.neighbour = appended -> appended > 0 && appended < 31;
    assertEquals(0, measure(true).get(Metric.OWN_SYNCS));
  }

  @ParameterizedTest
  @CsvSource({
    "DIRECT, false, 0",
    "DIRECT, true, 1",
    "DIRECT_DSYNC, false, 1",
    "DIRECT_DSYNC_ON_ARM, false, 1"
  })
  void shouldNotCreditPlainWritesToADiskWithFua(Mode mode, boolean syncs, int own)
      throws Exception {
    log.mode = mode;
    log.syncs = syncs;
    assertCounts(1, own, true);
  }

  @ParameterizedTest
  @CsvSource({"true, false, 0", "false, false, 1", "true, true, 1"})
  void shouldNotMissAListenerThatIsCalledBeforeTheSync(boolean early, boolean blocking, int synced)
      throws Exception {
    log.callsEarly = early;
    assertCounts(synced, synced, blocking);
  }

  @Test
  void shouldNotTakeAFailureForAnAcknowledgement() {
    log.failure = new IOException("the disk is full");
    assertEquals(log.failure, assertThrows(IOException.class, () -> measure(false)));
  }

  private void assertCounts(double share, double own, boolean blocking) throws Exception {
    Readings readings = measure(blocking);
    assertEquals(share, readings.get(Metric.LONE_SYNCED_SHARE));
    assertEquals(own, readings.get(Metric.OWN_SYNCS));
  }

  private Readings measure(boolean blocking) throws Exception {
    Assignment assignment =
        Assignment.byHand("sync", "none", root.toRealPath().toString(), PAGE_BYTES, 1, 0, 0, 0);
    descriptor("3", Path.of(assignment.log().directory(), "log"), log.mode);
    descriptor("4", Path.of("/another/file"), Mode.DIRECT_DSYNC);
    try (Target target = TestTargets.of(assignment, new ForeignWal(log, log))) {
      return new LoneCommits(target, blocking, log::count, log.writeThrough, root)
          .measure(new Records(PAGE_BYTES, false), () -> {});
    }
  }

  private void descriptor(String number, Path file, Mode mode) throws IOException {
    Files.createSymbolicLink(Files.createDirectories(root.resolve("fd")).resolve(number), file);
    Files.writeString(
        Files.createDirectories(root.resolve("fdinfo")).resolve(number), "flags:\t" + mode.flags);
  }

  /** A log, and what the kernel counts for it on a disk with FUA. */
  private final class Model implements LogProvider, ForeignLog {
    Mode mode = Mode.BUFFERED;
    boolean syncs = true;
    boolean writeThrough;
    boolean callsEarly;
    IOException failure;
    IntPredicate neighbour = _ -> false;
    private int appended;
    private long flushes;
    private long writes;
    private long size;
    private long dirtyUpTo;
    private long charged;

    Count count() {
      flushes += neighbour.test(appended) ? 1 : 0;
      return new Count(flushes, flushes + writes);
    }

    @Override
    public long append(ByteBuffer record) throws IOException {
      size += mode == Mode.BUFFERED ? record.remaining() : PAGE_BYTES;
      for (; dirtyUpTo < size; dirtyUpTo += PAGE_BYTES) {
        charged += PAGE_BYTES;
      }
      writes += mode == Mode.BUFFERED || mode == Mode.PADDED ? 0 : 1;
      String io = "wchar: %s\nwrite_bytes: %s".formatted(size, charged);
      Files.writeString(root.resolve("io"), io, StandardOpenOption.CREATE);
      return ++appended;
    }

    @Override
    public void await(long token) {
      if (syncs) {
        flushes++;
        dirtyUpTo = size - size % PAGE_BYTES;
      }
    }

    @Override
    public boolean await(long token, AckListener listener) {
      if (callsEarly) {
        listener.completed(token, failure);
      }
      await(token);
      if (!callsEarly) {
        listener.completed(token, failure);
      }
      return true;
    }

    @Override
    public String name() {
      return "model";
    }

    @Override
    public Guarantee guarantee() {
      return Guarantee.POWER_LOSS;
    }

    @Override
    public ForeignLog open(Path directory) {
      return this;
    }

    @Override
    public void replay(RecordVisitor visitor) {}

    @Override
    public void close() {}
  }
}
