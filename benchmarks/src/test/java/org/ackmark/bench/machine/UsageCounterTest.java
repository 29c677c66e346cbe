package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.ackmark.results.Cost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageCounterTest {
  @TempDir Path root;

  @Test
  void shouldNotCountAMirrorTwice() throws IOException {
    MeasuredDirectory mirror = directory("md-raid1");
    for (BlockDevice device : mirror.device().orElseThrow().chain().toList()) {
      setSectors(device, 8);
    }
    assertEquals(OptionalLong.of(4096), UsageCounter.of(mirror).deviceBytes());
  }

  @Test
  void shouldAskTheDiskBelowADeviceThatCountsNothing() throws IOException {
    MeasuredDirectory stacked = directory("ext4-dmcrypt");
    for (BlockDevice device : stacked.device().orElseThrow().chain().toList()) {
      setSectors(device, device.below().isEmpty() ? 16 : 0);
    }
    assertEquals(OptionalLong.of(8192), UsageCounter.of(stacked).deviceBytes());
  }

  @Test
  void shouldNotInventBytesWithoutADevice() {
    assertEquals(OptionalLong.empty(), UsageCounter.of(directory("overlay")).read().deviceBytes());
  }

  @Test
  void shouldNotReportZeroForACounterThatStoodStillOrWentBack() {
    Cost cost = Cost.of(10, 1_000, 10, 10, 10_000);
    assertEquals(cost, usage(4096, 50).since(usage(4096, 50)).addTo(cost, 10));
    assertNull(usage(512, 60).since(usage(4096, 50)).plus(usage(8192, 0)).deviceBytesPer(10));
    assertEquals(cost.withUsage(400.0, 2.0), usage(4096, 70).since(usage(96, 50)).addTo(cost, 10));
  }

  @Test
  void shouldNotReportPartOfTheTimeWhenAProcessHasEnded() throws Exception {
    Process replica = new ProcessBuilder("cat").start();
    UsageCounter alone = UsageCounter.of(directory("overlay"));
    UsageCounter all = alone.withDescendants();
    replica.destroy();
    replica.waitFor();
    assertEquals(OptionalLong.empty(), all.read().cpuNs());
    assertTrue(alone.read().cpuNs().orElseThrow() > 0);
  }

  private MeasuredDirectory directory(String tree) {
    return MeasuredDirectory.of(Path.of("/no/such/data"), CannedTree.load(tree, root));
  }

  private static void setSectors(BlockDevice device, long sectors) throws IOException {
    Files.writeString(
        device.counting().getFirst().resolve("stat"), "1 0 0 0 1 0 " + sectors + " 0 0 0 0");
  }

  private static Usage usage(long deviceBytes, long cpuNs) {
    return new Usage(OptionalLong.of(deviceBytes), OptionalLong.of(cpuNs));
  }
}
