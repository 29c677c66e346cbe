package org.ackmark.bench.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Wal;
import org.ackmark.wal.format.SegmentName;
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
@Fork(value = 1, jvmArgsAppend = "--enable-native-access=ALL-UNNAMED")
@Warmup(iterations = 0)
@Measurement(iterations = 1)
public class RecoveryBenchmark {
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
    private Watchdog watchdog;

    /** Writes the log, and copies its files before it is closed. */
    @Setup(Level.Trial)
    public void crash(BenchmarkParams params) throws Exception {
      Assignment assignment =
          assignment(directory ->
              Assignment.byHand(
                  variant, Replication.NONE, directory, recordBytes, 1, 0, 0, logBytes));
      Path directory = Path.of(assignment.log().directory());
      spec = assignment.log().spec();
      crashed = directory.resolve("crashed");
      TrialRules rules = rules(spec, params, false);
      watchdog = new Watchdog(assignment.log(), rules.stuckAfterNs());
      watchdog.watch("recovery");
      writeCrashed(assignment, directory.resolve("log"), crashed);
      if (!rules.compatible() && !PageCache.evict(crashed)) {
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

  /** Opens the log: finds its end, and prepares it for the next record. */
  @Benchmark
  public long open(Log log) throws Exception {
    log.opened = log.spec.open(log.crashed, Handicap.GIVEN::disk);
    return log.opened.appendedLsn();
  }

  /**
   * Writes a log, and copies its files before it is closed: full of acknowledged records, as after
   * a crash of its process.
   */
  private static void writeCrashed(Assignment assignment, Path from, Path to) throws Exception {
    Files.createDirectories(from);
    Files.createDirectories(to);
    try (Wal log = Wal.open(from, assignment.log().options())) {
      fill(log, assignment);
      for (Path segment : segments(from)) {
        Files.copy(segment, to.resolve(segment.getFileName()));
      }
    }
  }

  private static void fill(Wal log, Assignment assignment) throws Exception {
    Records source = new Records(assignment.log().recordBytes(), false);
    long records = Math.max(1, assignment.logBytes() / assignment.log().recordBytes());
    long lsn = 0;
    for (long i = 0; i < records; i++) {
      lsn = log.append(source.next());
    }
    log.commit(lsn);
  }

  private static List<Path> segments(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(f -> SegmentName.segmentNumber(f.getFileName().toString()).isPresent())
          .sorted()
          .toList();
    }
  }
}
