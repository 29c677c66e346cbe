package org.ackmark.bench.measure.open;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.ackmark.bench.measure.TestTargets;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreLoadTest {
  private static final int SEGMENT_BYTES = 64 << 10;

  @TempDir private Path folder;

  /** Its writers wait for the cleaner, so the log can't pass twenty segments without a snapshot. */
  @ParameterizedTest
  @CsvSource({"CALLBACKS, true", "VIRTUAL, true", "PLATFORM, false"})
  void shouldCountEveryPutAndNotLetACleanedStoreGrow(ThreadKind threads, boolean cleans)
      throws Exception {
    LogSpec log = LogSpec.of(WalOptions.of(Variant.BUFFERED).withSegmentBytes(SEGMENT_BYTES));
    try (Trial trial =
        Trial.open(
            TestTargets.puts(MeasuredLog.of(log, folder, 512, null, null, null), 4)
                .withRules(TrialRules.of(WarmUp.NONE, cleans)),
            each -> OpenedLog.of(each, PosixDisk::new, true),
            new OpenLoad.Offer(threads, 4, Arrival.CONSTANT, 0, 1, null)
                .by(new SystemTicker(), true))) {
      LogStore store = (LogStore) trial.target().opened().store();
      long filledLsn = store.visibleLsn();

      while (store.counters().rolls() < 20) {
        trial.measure(trial.load(), 100_000_000, true);
      }

      assertEquals(store.visibleLsn() - filledLsn, trial.group().completed());
      assertEquals(1000, store.scan(Bytes.EMPTY, Bytes.EMPTY, 2000).size());
      assertEquals(cleans, store.snapshotLsn() > filledLsn);
    }
  }
}
