package org.ackmark.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RankedTableTest {
  @Test
  void shouldNotHideDeviceBytesProcessorTimeOrThatALossIsSimulated(@TempDir Path folder)
      throws IOException {
    Path run = WidestRun.at(folder.resolve("run"));
    Report.write(List.of(run), run.resolve(Report.FILE));
    String page = Files.readString(run.resolve(Report.FILE));
    int start = page.indexOf("<table class=\"ranked\"");
    String table =
        page.substring(start, page.indexOf("</table>", start))
            .replaceAll("<[^>]*>", "")
            .replace('\u00a0', ' ');
    for (String part :
        List.of(
            "device/commitCPU/commit",
            "570 KiB12.4 µs",
            "writes 549 times the logged bytes",
            "none simulated",
            "unbounded simulated")) {
      assertTrue(table.contains(part), part + " is not in " + table);
    }
    assertEquals(table.indexOf("the logged bytes"), table.lastIndexOf("the logged bytes"), table);
  }
}
