package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.text.Document;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

class FailureReportTest {
  @Test
  void shouldDrawCallsSyncsAcknowledgementsAndTheCutOnOneLine() {
    Element section = page(CrashSamples.diagnosed("wal/0.log")).byId("broken1").orElseThrow();
    assertEquals(
        List.of(
                "wal/0.log: write at −3.00 ms, lost",
                "wal/0.log: fsync at −500 µs",
                "wal: rename at −9.00 ms",
                "acknowledgements: ack 41 at −2.00 ms, lost",
                "the device: flush at −8.00 ms")
            .stream()
            .sorted()
            .toList(),
        ParsedPage.tooltips(section).stream().distinct().sorted().toList());
    assertTrue(
        ParsedPage.within(section, "text").anyMatch(t -> t.getTextContent().equals("crash")));
    assertTrue(section.getTextContent().contains("ack 41 came before any sync of wal/0.log"));
  }

  @Test
  void shouldNotRepeatACauseForEachKindOfCrash() {
    ParsedPage page = page(CrashSamples.diagnosed("wal/0.log"));
    assertTrue(page.byId("broken2").isEmpty());
    assertEquals(
        2,
        ParsedPage.cells(page.byId("tried").orElseThrow()).stream()
            .filter("BROKEN"::equals)
            .count());
  }

  @Test
  void shouldNotLetANameBecomeMarkup() {
    ParsedPage page = page(CrashSamples.diagnosed("<img src=`x>"));
    assertFalse(page.text().contains("<img"));
    assertTrue(page.words().contains("`<img src=`x>`"));
  }

  private static ParsedPage page(CrashResult result) {
    return ParsedPage.of(new CrashPage(new Document(), result).render());
  }
}
