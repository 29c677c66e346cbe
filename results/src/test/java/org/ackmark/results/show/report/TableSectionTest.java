package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.table.TradeoffColumns;
import org.ackmark.results.text.Footnotes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableSectionTest {
  @Test
  void shouldNotHideDeviceBytesOrProcessorTime(@TempDir Path folder) {
    ParsedPage page = ParsedPage.of(WidestRun.at(folder.resolve("run")));
    List<String> cells = ParsedPage.cells(page.byId("tables").orElseThrow());

    assertTrue(
        cells.containsAll(List.of("570 KiB", "12.4 µs", "none", "unbounded")), cells.toString());
    assertEquals(1, cells.stream().filter(it -> it.endsWith("times the logged bytes")).count());
  }

  @Test
  void shouldNotShowOtherCellsThanTheTerminal(@TempDir Path folder) {
    Path run = SampleRun.many(folder.resolve("run"), 3);
    String shown = ParsedPage.of(run).byId("tables").orElseThrow().getTextContent();

    List<Tradeoff> rows = RunReader.read(run).tradeoffs().getFirst().rows();
    for (List<String> cells : new TradeoffColumns(rows, new Footnotes()).main().cells()) {
      assertTrue(shown.contains(String.join("", cells)), cells + " is not in " + shown);
    }
    assertFalse(shown.contains("300 µs"), "a window's own p99 is shown, not the histogram's");
  }
}
