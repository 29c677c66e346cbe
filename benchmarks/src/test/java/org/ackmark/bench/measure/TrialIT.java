package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.DeflaterOutputStream;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole trials in this JVM. No watchdog may end it, so the tests have a timeout instead. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrialIT {
  private static final long MS = 1_000_000;
  private static final int SEGMENT_BYTES = 1 << 20;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(ThreadKind.class)
  void shouldNotWriteCompressibleRecords(ThreadKind kind) throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (Trial trial =
            open(Variant.GROUP, kind, 8, rules(WarmUp.NONE, false, 1_000), PosixDisk::new);
        OutputStream out = new DeflaterOutputStream(packed)) {
      trial.measure(trial.load(), 200 * MS, false);
      assertEquals(
          1_000,
          trial
              .target()
              .log()
              .replay(1, 1_000, (_, record) -> Channels.newChannel(out).write(record)));
    }
    assertTrue(1_000 * 1024.0 / packed.size() <= 1.1);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 200})
  void shouldExtendAWindowOnASlowDiskOnlyIfAsked(long minOperations) throws Exception {
    try (Trial trial =
        open(
            Variant.SYNC,
            ThreadKind.PLATFORM,
            1,
            rules(WarmUp.NONE, true, minOperations),
            slow(5))) {
      Sample sample = trial.measure(trial.load(), 50 * MS, false);
      assertEquals(minOperations > 0, sample.work().commits() >= 200);
      assertEquals(sample.work().commits(), sample.times(Timing.SERVICE).count());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNotLetACleanedLogThatNeverSyncsOutrunItsDisk(boolean cleans) throws Exception {
    try (Trial trial =
        open(
            Variant.BUFFERED,
            ThreadKind.CALLBACKS,
            8,
            rules(WarmUp.NONE, cleans, 20_000),
            slow(10))) {
      Wal log = trial.target().log();
      while (log.appendedLsn() < 20_000) {
        trial.measure(trial.load(), 200 * MS, false);
      }
      assertEquals(cleans, log.durableLsn() == log.appendedLsn());
      assertEquals(cleans, (log.appendedLsn() - log.firstLsn()) * 1024 < 5L * SEGMENT_BYTES);
    }
  }

  @Test
  void shouldWarmUpInMemoryForASlowDiskAndLeaveNothingThere() throws Exception {
    assumeTrue(
        Path.of("/dev/shm").toFile().getUsableSpace() >= 60 << 20, "needs 60 MiB in /dev/shm");
    List<Path> scratch = new ArrayList<>();
    Disks disks =
        path -> {
          if (path.startsWith(directory)) {
            return slow(10).in(path);
          }
          scratch.add(path);
          return new PosixDisk(path);
        };
    try (Trial trial =
        open(Variant.SYNC_FULL, ThreadKind.PLATFORM, 1, rules(WarmUp.AUTO, true, 0), disks)) {
      WarmUpStats warmth = trial.measure(trial.load(), 50 * MS, false).warmth();
      assertTrue(warmth.warmUpCommits() > trial.target().log().appendedLsn(), warmth::toString);
      assertFalse(Files.exists(scratch.getFirst().getParent()));
    }
  }

  private static TrialRules rules(WarmUp warmUp, boolean cleans, long minOperations) {
    return TrialRules.of(warmUp, cleans)
        .withMinOperations(minOperations)
        .withStuckAfterNs(TimeUnit.DAYS.toNanos(1));
  }

  private static Disks slow(int syncMs) {
    return Handicap.parse("syncDelay=" + syncMs + "ms")::disk;
  }

  private Trial open(Variant variant, ThreadKind kind, int writers, TrialRules rules, Disks disks)
      throws Exception {
    LogSpec spec = LogSpec.of(WalOptions.of(variant).withSegmentBytes(SEGMENT_BYTES));
    return Trial.open(
        Assignment.ofCommits(MeasuredLog.of(spec, directory, 1024, null, null, null), writers)
            .withRules(rules),
        log -> OpenedLog.log(log, disks),
        new ClosedLoop(kind, writers, ClosedLoop.COMMIT));
  }
}
