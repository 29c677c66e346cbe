package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.systems.Setup;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;

class ListedLossesTest {
  private static final SettingLoss LOSS =
      new SettingLoss(
          "RocksDB",
          "WriteOptions.sync = false",
          "ext4",
          new DocumentedLoss("writeback", null, null, false, "manual"),
          "1.0",
          "Linux 6.18",
          "0.1.0",
          "ackmark crash",
          List.of(),
          List.of(
              new RunLoss(
                  Instant.EPOCH, 11, 1, 0, 0L, 0L, 0L, 2, 0, false, CrashOutcome.METHOD_VERSION)),
          List.of(),
          Setup.UNSTATED,
          null,
          null);

  private record Log(
      String name, Optional<String> version, Guarantee guarantee, Optional<String> adapterWork)
      implements LogProvider {
    @Override
    public ForeignLog open(Path directory) {
      throw new UnsupportedOperationException("only its names are asked for");
    }
  }

  private static String shown(String name, String version) {
    return shown(new Log(name, Optional.of(version), Guarantee.PROCESS_CRASH, Optional.empty()));
  }

  private static String shown(LogProvider log) {
    MeasuredSystems measured = new MeasuredSystems(List.of(LOSS), List.of(), List.of(), Map.of());
    return SystemsTable.losses(ListedLosses.of(List.of(log), measured)).render(TableStyle.plain());
  }

  @Test
  void shouldNotShowTheLossOfAnotherReleaseOrSetting() {
    String text = shown("rocksdb-unsynced", "1.0");
    assertTrue(text.matches("(?s).*rocksdb-unsynced +2 commits \\(1 run\\) +- +-\\n"), text);
    assertEquals("", shown("rocksdb-unsynced", "1.1"));
    assertEquals("", shown("rocksdb", "1.0"));
  }

  @Test
  void shouldNotShowTheLossOfAnotherAdapter() {
    Optional<String> work = Optional.of("a checksum");
    assertEquals(
        "", shown(new Log("rocksdb-unsynced", Optional.of("1.0"), Guarantee.PROCESS_CRASH, work)));
  }
}
