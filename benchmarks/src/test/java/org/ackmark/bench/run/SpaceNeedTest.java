package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.SegmentStock;
import org.ackmark.bench.subject.SpaceNeed;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class SpaceNeedTest {
  private static final long MIB = 1 << 20;
  private static final WalOptions OPTIONS = WalOptions.of(Variant.GROUP).withSegmentBytes(MIB);

  @Test
  void shouldCountOnceWhatLogsReuse() {
    SpaceNeed need = new SpaceNeed();
    long none = need.bytes(0);
    long logBytes = SegmentStock.bytes(OPTIONS, 8 * MIB);
    need.add("recycled", logBytes);
    need.add("recycled", 3 * logBytes);
    need.add("fresh", logBytes);
    need.add("beside", 2 * MIB);
    need.add("beside", MIB);
    assertEquals(4 * logBytes + 2 * MIB, need.bytes(0) - none);
  }

  /** It keeps all its records, so it needs what the observation may write. */
  @Test
  void shouldCountTheFilesOfAForeignLog() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      long without = neededBytes(folder, List.of());
      long with = neededBytes(folder, List.of(PlainFileProvider.NAME));
      assertEquals(5 * MIB * 5 / 4, with - without, "4 MiB measured, 1 MiB to warm up, padding");
    }
  }

  private static long neededBytes(DiskFolder folder, List<String> foreignLogs) throws Exception {
    String commit = "- {benchmark: commit, threadKind: callbacks, writers: 8, recordBytes: 1KiB}\n";
    SessionOptions session =
        new SessionOptions(
            folder.path(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            true,
            List.of("run"));
    return RunPlan.of(
            session,
            folder.profile("memory", commit),
            List.of(),
            List.of(),
            foreignLogs,
            ArmChoice.ONE,
            OptionalLong.of(1))
        .neededBytes();
  }
}
