package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreePageReportingTest {
  private static final String FEATURES = "sys/bus/virtio/drivers/virtio_balloon/virtio0/features";

  @TempDir private Path root;

  private FreePageReporting with(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
    return new FreePageReporting(KernelFiles.under(root));
  }

  @Test
  void shouldWaitOnlyForABalloonThatReports() throws IOException {
    assertEquals(0, new FreePageReporting(KernelFiles.under(root)).delayNs());
    assertEquals(0, with(FEATURES, "01100001\n").delayNs());
    assertEquals(2_000_000_000L, with(FEATURES, "01100101\n").delayNs());
    assertEquals(
        500_000_000,
        with("sys/module/page_reporting/parameters/page_reporting_delay_ms", "500\n").delayNs());
  }

  @Test
  void shouldWaitForTheNextPassAfterAReport() throws Exception {
    with(FEATURES, "01100101\n");
    with("sys/module/page_reporting/parameters/page_reporting_delay_ms", "100\n");
    FreePageReporting reporting = with("proc/interrupts", "32: 5 virtio0-reporting_vq\n");
    long startNs = System.nanoTime();
    reporting.awaitReported(new FreePageReporting.Mark(startNs - 60_000_000_000L, 4));
    assertTrue(System.nanoTime() - startNs > reporting.delayNs());
  }

  @Test
  void shouldCountTheReportsOfAllProcessorsAndNoOtherInterrupts() throws IOException {
    String interrupts =
        """
                   CPU0       CPU1
         31:          0        463  PCI-MSIX-0000:00:01.0    3-edge      virtio0-stats
         32:        170          2  PCI-MSIX-0000:00:01.0    4-edge      virtio0-reporting_vq
        """;
    assertEquals(172, with("proc/interrupts", interrupts).reports());
  }
}
