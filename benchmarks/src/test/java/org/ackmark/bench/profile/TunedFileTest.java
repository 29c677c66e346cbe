package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TunedFileTest {
  @TempDir private Path run;

  private boolean isWritten(Map<String, String> options) {
    return isWritten(options, Outcome.MET);
  }

  private boolean isWritten(Map<String, String> options, Outcome outcome) {
    return isWritten(options, outcome, null);
  }

  private boolean isWritten(Map<String, String> options, Outcome outcome, String replication) {
    TunedSetting best =
        new TunedSetting(
            "any",
            outcome == Outcome.MET ? Place.RECOMMENDED : Place.NEAREST,
            false,
            options,
            null,
            1000L,
            1L,
            1L,
            1L,
            5,
            0,
            null,
            0L,
            0L,
            "promised",
            false,
            replication,
            null,
            null,
            null,
            null,
            null);
    TunedFile.write(
        run,
        new TuneResult(
            "1k/s",
            outcome,
            null,
            null,
            1000L,
            0L,
            0L,
            "the power fails",
            null,
            null,
            List.of(best),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null));
    return TunedFile.in(run).isPresent();
  }

  @Test
  void shouldNotPassOffAnUnverifiedSettingAsTuned() throws IOException {
    assertFalse(isWritten(Map.of("variant", "sync"), Outcome.NOT_MET));
    assertTrue(TunedFile.unverifiedIn(run).isEmpty());
    assertFalse(isWritten(Map.of("variant", "sync"), Outcome.INCONCLUSIVE));
    Path file = TunedFile.unverifiedIn(run).orElseThrow();
    assertTrue(Files.readString(file).startsWith("# UNVERIFIED"));
    assertEquals(Variant.SYNC, WalOptions.read(file).variant());
  }

  @Test
  void shouldKeepTheReplicationWhenCommentsAreStripped() throws IOException {
    String label = "log-3-2-2-synced";
    assertTrue(isWritten(Map.of("variant", "group"), Outcome.MET, label));
    Path file = TunedFile.in(run).orElseThrow();
    Files.writeString(file, Files.readString(file).replaceAll("#.*", ""));
    assertEquals(Replication.labelled(label), TunedFile.replication(file));
    assertEquals(Variant.GROUP, WalOptions.read(file).variant());
  }

  @Test
  void shouldWriteAReplicationThatItCanReadDespiteAnEmulatedLink() {
    assertTrue(isWritten(Map.of("variant", "group"), Outcome.MET, "log-3-2-2-synced-loopback-1ms"));
    assertEquals(
        Replication.labelled("log-3-2-2-synced-loopback"),
        TunedFile.replication(TunedFile.in(run).orElseThrow()));
  }

  @Test
  void shouldWriteNoSettingForAForeignLog() {
    assertEquals(false, isWritten(Map.of()));
    assertEquals(true, isWritten(Map.of("variant", "group")));
  }
}
