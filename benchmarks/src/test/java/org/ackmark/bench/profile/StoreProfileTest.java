package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreProfileTest {
  @TempDir private Path directory;

  @Test
  void shouldKeepTheReleasedFormOfAStoreWithoutSnapshots() {
    Profile full = ProfileReader.read("full");
    assertFalse(full.resolvedTree().toString().contains("snapshots"));
    assertTrue(full.points().stream().noneMatch(it -> it.parameters().containsKey("snapshots")));
    assertEquals(
        List.of(1L, 1L),
        ProfileReader.read("peers/stores.yaml").points().stream()
            .filter(point -> point.benchmark() == Benchmark.STORE_PUT)
            .map(point -> point.parameters().get("snapshots"))
            .toList());
  }

  @Test
  void shouldRefuseSnapshotsWhereNoneWouldBeTaken() throws IOException {
    Refusals.assertRefused(
        directory,
        "variants: [memory]\nworkloads:\n- benchmark: store-put\n  snapshots: auto\n",
        "4:3: 'snapshots' needs a log that has files; omit it, or other protocols and variant"
            + " 'memory'");
  }

  @Test
  void shouldLetAProfileLeaveTheDelayToTheLog() {
    LogSpec log =
        ProfileReader.read("gate", List.of("variants=group", "group.maxDelay=auto"))
            .logs()
            .getFirst();
    assertEquals(WalOptions.AUTO_DELAY, log.options().orElseThrow().groupDelayNs());
    assertEquals(Optional.of("auto"), log.knobs().value("groupDelayNs"));
    assertEquals("auto", KnobTexts.of(log.options().orElseThrow()).get("group.maxDelay"));
  }
}
