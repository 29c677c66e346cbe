package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageCounterTest {
  @TempDir Path root;

  @Test
  void shouldNotCountAMirrorTwice() throws IOException {
    MeasuredDirectory mirror = directory("md-raid1");
    for (BlockDevice device : mirror.chain().toList()) {
      setSectors(device, 8);
    }
    assertEquals(OptionalLong.of(4096), UsageCounter.of(mirror).deviceBytes());
  }

  @Test
  void shouldAskTheDiskBelowADeviceThatCountsNothing() throws IOException {
    MeasuredDirectory stacked = directory("ext4-dmcrypt");
    for (BlockDevice device : stacked.chain().toList()) {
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
    Usage still = usage(4096, 50).since(usage(4096, 50));
    assertNull(still.deviceBytesPer(10));
    assertNull(still.cpuNsPer(10));
    assertNull(usage(512, 60).since(usage(4096, 50)).plus(usage(8192, 0)).deviceBytesPer(10));
    Usage grown = usage(4096, 70).since(usage(96, 50));
    assertEquals(400.0, grown.deviceBytesPer(10));
    assertEquals(2.0, grown.cpuNsPer(10));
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
