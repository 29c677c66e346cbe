package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AxesTest {
  private static String list(int to, String unit) {
    return IntStream.rangeClosed(1, to).mapToObj(i -> i + unit).collect(Collectors.joining(","));
  }

  private static String refusal(String... overrides) {
    return assertThrows(UsageException.class, () -> ProfileReader.read("quick", List.of(overrides)))
        .getMessage();
  }

  @Test
  void shouldRefuseMorePointsThanAMachineCanHold() {
    String[] axes = {
      "variants=group",
      "workloads.writers=" + list(65_536, ""),
      "workloads.recordBytes=" + list(65_536, "B"),
      "workloads.backgroundWriter=" + list(65_536, "KiB/s"),
      "workloads.quorum=3/2/2,5/3/3",
      "workloads.delay=0ns",
      "workloads.level=written,synced,received"
    };
    String message = refusal(axes);
    assertTrue(
        message.contains("1,688,849,860,263,936 parameter combinations"), message); // 2^48 * 6
  }

  @Test
  void shouldCountTheBlocks() {
    String message = refusal("blocks=1000", "variants=group", "workloads.writers=" + list(101, ""));
    assertTrue(message.contains("and blocks=1000, so it needs 101,000 measurements"), message);
  }

  @Test
  @Tag("deep")
  void shouldRefuseMoreReplicationsThanAMachineCanHold(@TempDir Path folder) throws IOException {
    String file = folder.resolve("hedged.yaml").toString();
    String workload =
        "{benchmark: store-get, protocol: abd, quorum: 3/2/2, hedging: ["
            + list(100_001, "us")
            + "]}";
    Files.writeString(Path.of(file), "variants: [group]\nworkloads:\n  - " + workload);
    String message =
        assertThrows(UsageException.class, () -> ProfileReader.read(file)).getMessage();
    assertTrue(message.contains("has 100,001 parameter combinations"), message);
  }
}
