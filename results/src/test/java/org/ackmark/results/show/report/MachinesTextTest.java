package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import org.ackmark.results.judge.machines.DiskRun;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.ackmark.results.judge.machines.Price;
import org.ackmark.results.show.export.MachinesExport;
import org.ackmark.results.show.table.MachinesTable;
import org.ackmark.results.text.Markdown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host names and prices stay plain text in every output format. */
class MachinesTextTest {
  private static final String HOST = "=1+1|<img src=x>";
  private static final String PRICE = "@40 <b>*€*</b>";

  @TempDir private Path folder;

  private Machines machines() {
    MachinesReader reader = new MachinesReader();
    reader.add(HOST, DiskRun.fast(folder.resolve("a"), 1_000));
    reader.add("db2", DiskRun.fast(folder.resolve("b"), 2_000));
    return Machines.of(reader.disks(), Map.of(HOST, new Price(PRICE, 40, "<b>*€*</b>")));
  }

  @Test
  void shouldKeepMarkupOfUsersOutOfThePage() {
    ParsedPage page = ParsedPage.of(MachinesPage.render(machines(), "0.1.0"));
    assertEquals(0, page.all("img").count() + page.all("b").count());
    assertTrue(page.words().contains(HOST), page::words);
    assertTrue(page.words().contains(PRICE), page::words);
    assertTrue(page.words().contains("db2 is the fastest of 2 disks"), page::words);
  }

  @Test
  void shouldWriteNoFormulaForASpreadsheet() {
    String csv = MachinesExport.csv(machines());
    assertTrue(csv.contains("\n'" + HOST + ","), csv);
    assertTrue(csv.contains(",'" + PRICE + ","), csv);
  }

  @Test
  void shouldKeepACellOfMarkdownWhole() {
    String markdown = Markdown.render(MachinesTable.document(machines()));
    assertTrue(markdown.contains("| =1+1\\|&lt;img src=x&gt; | 50 % of fastest |"), markdown);
    assertTrue(markdown.contains("&lt;b&gt;\\*€\\*&lt;/b&gt; |"), markdown);
  }
}
