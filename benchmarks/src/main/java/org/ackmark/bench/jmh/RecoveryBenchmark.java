package org.ackmark.bench.jmh;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.wal.Wal;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.PosixDisk;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures how long a log is unavailable after a crash, by timing how long it takes to open the
 * log. To reproduce the conditions after a reboot, the log is opened only once, in a new JVM, after
 * its files have been evicted from the page cache.
 *
 * <pre>
 *   ackmark jmh RecoveryBenchmark -p logBytes=268435456
 * </pre>
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {
      Access.NATIVE,
      Access.CHANNELS,
      Access.REFLECTION,
      Access.CLEANER,
      Access.UNSAFE
    })
@Warmup(iterations = 0)
@Measurement(iterations = 1)
public class RecoveryBenchmark {
  private static final int MAX_PENDING = 256;
  private static final int MAX_COPIES = 20;
  private static final Duration COPY_PAUSE = Duration.ofMillis(500);

  /** The files of a log whose process has crashed. */
  @State(Scope.Benchmark)
  public static class Log extends HarnessState {
    @Param("group")
    public String variant;

    @Param("1024")
    public int recordBytes;

    @Param("16777216")
    public long logBytes;

    private LogSpec spec;
    private Path crashed;
    private Wal opened;
    private long records;
    private Watchdog watchdog;

    /** Writes the log, and copies its files before it is closed. */
    @Setup(Level.Trial)
    public void crash(BenchmarkParams params) throws Exception {
      ScoreGuard.requireOneShot(params);
      Assignment assignment =
          assignment(directory ->
              Assignment.byHand(
                  variant, Replication.NONE, directory, recordBytes, 1, 0, 0, logBytes));
      Path directory = Path.of(assignment.log().directory());
      spec = assignment.log().spec();
      crashed = directory.resolve("crashed");
      watchdog = new Watchdog(assignment.log(), assignment.rules().stuckAfterNs());
      watchdog.watch("recovery");
      records = Math.max(1, assignment.logBytes() / assignment.log().recordBytes());
      writeCrashed(assignment.log(), records, directory.resolve("log"), crashed);
      if (!PageCache.evict(crashed)) {
        assignment.leaveRemark(
            "the log files stayed in the page cache; recovery after a reboot takes longer");
      }
    }

    @TearDown(Level.Trial)
    public void close() throws Exception {
      try (Watchdog _ = watchdog;
          Wal _ = opened) {
        watchdog.watch("close");
      } finally {
        closeTrial();
      }
    }
  }

  /**
   * Opens the log: finds its end, and prepares it for the next record. A third-party log may read
   * nothing until it is replayed, so that is timed too.
   */
  @Benchmark
  public long open(Log log) throws Exception {
    log.opened = log.spec.open(log.crashed, Handicap.GIVEN::disk);
    long found =
        log.spec.provider().isPresent()
            ? log.opened.replay(1, (_, _) -> {})
            : log.opened.appendedLsn();
    if (found != log.records && log.spec.mayLose(CrashClass.KILL).isNothing()) {
      throw new IOException("the log recovered %s of %s records".formatted(found, log.records));
    }
    return found;
  }

  /**
   * Writes a log, and copies its files before it is closed: full of acknowledged records, as after
   * a crash of its process.
   */
  private static void writeCrashed(MeasuredLog measured, long records, Path from, Path to)
      throws Exception {

    boolean foreign = measured.foreignLog() != null;
    try (Wal log = measured.spec().open(Files.createDirectories(from), PosixDisk::new)) {
      Records source = new Records(measured.recordBytes(), false);
      long lsn = 0;
      for (long i = 1; i <= records; i++) {
        lsn = log.append(source.next().slice());
        if (foreign
            && i % MAX_PENDING == 0
            && i < records) { // an adapter's queue may have no limit
          log.commit(lsn);
        }
      }
      log.commit(lsn);
      for (int attempt = 1; !copy(from, to, foreign); attempt++) {
        if (attempt == MAX_COPIES) {
          throw new IOException("the files of the idle log changed whenever they were copied");
        }
        Thread.sleep(COPY_PAUSE);
      }
    }
  }

  /**
   * Returns false if a third-party log has flushed or compacted meanwhile, which leaves what no
   * crash would.
   */
  private static boolean copy(Path from, Path to, boolean foreign) throws IOException {
    DirectoryTrees.delete(to);
    Map<Path, Long> before = changedAt(from.toFile());
    try {
      for (Path file : before.keySet()) {
        if (foreign
            || file.equals(from)
            || SegmentName.segmentNumber(file.getFileName().toString()).isPresent()) {
          Files.copy(file, to.resolve(from.relativize(file)));
        }
      }
    } catch (NoSuchFileException e) {
      return false;
    }
    return !foreign || before.equals(changedAt(from.toFile()));
  }

  /** Lists a tree, each directory before its files. */
  private static Map<Path, Long> changedAt(File top) {
    Map<Path, Long> times = new TreeMap<>(Map.of(top.toPath(), top.lastModified()));
    Stream.ofNullable(top.listFiles())
        .flatMap(Stream::of)
        .forEach(it -> times.putAll(changedAt(it)));
    return times;
  }
}
