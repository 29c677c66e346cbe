package org.ackmark.bench.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.run.PlainFileProvider;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
  private static final long MIB = 1 << 20;

  @Test
  void shouldNeedRoomForTheReplicasOfThisMachineOnly() {
    long single = neededBytes("none");
    assertEquals(3 * single, neededBytes("log-3-2-2-synced-processes"));
    assertEquals(single, neededBytes("log-3-2-2-synced-hosts"));
  }

  @Test
  void shouldStockNoSegmentsForLogsThatOpenTheirOwnFiles(@TempDir Path folder) throws IOException {
    LogSpec ratis = LogSpec.ofEngine(Replication.labelled("ratis-3-2-2-synced").orElseThrow());
    for (LogSpec log : List.of(ratis, LogSpec.of(new PlainFileProvider()))) {
      assertEquals(log, new LogFiles(log).prepare(folder, MIB));
      assertFalse(Files.exists(folder.resolve("log")), log.label());
    }
    new LogFiles(group()).prepare(folder, MIB);
    assertTrue(Files.exists(folder.resolve("log")));
  }

  @Test
  void shouldCountOnceWhatLogsReuse() {
    Stream<LogFiles.Need> needs =
        Stream.of(
            new LogFiles.Need("recycled", MIB),
            new LogFiles.Need("recycled", 30 * MIB),
            new LogFiles.Need("fresh", 10 * MIB),
            new LogFiles.Need("beside", 2 * MIB),
            new LogFiles.Need("beside", MIB));
    assertEquals(
        42 * MIB + 7, LogFiles.totalBytes(needs, 7) - LogFiles.totalBytes(Stream.empty(), 0));
  }

  private static long neededBytes(String replication) {
    return new LogFiles(group().on(Replication.labelled(replication))).neededBytes(MIB);
  }

  private static LogSpec group() {
    return LogSpec.of(WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 16));
  }
}
