package org.ackmark.results.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsTest {
  private static Columns<String> columns() {
    return Columns.of(List.of("sync", "async"))
        .text("variant", name -> name)
        .number("syncs/", "commit", name -> name.equals("sync") ? "1.00" : "0");
  }

  @Test
  void shouldShowTheSameCellsOnAPageAndOnATerminal() {
    assertEquals(List.of("variant", "syncs/commit"), columns().heads());
    assertEquals(List.of(List.of("sync", "1.00"), List.of("async", "0")), columns().cells());
    assertEquals(
        List.of("         syncs/", "variant  commit", "sync       1.00", "async         0"),
        columns().lines(TableStyle.plain()));
  }

  @Test
  void shouldLeaveOutAColumnByItsWholeName() {
    assertEquals(List.of("variant"), columns().without(List.of("syncs/commit")).heads());
  }

  @Test
  void shouldWrapTheSentenceOfARowBesideItsCells() {
    List<String> lines =
        columns()
            .marked(name -> name.equals("sync") ? "~" : "")
            .sentence("meaning", name -> name + " means ".repeat(9))
            .lines(TableStyle.plain().withWidth(60));
    assertEquals("  variant  commit  meaning", lines.get(1));
    assertTrue(lines.get(2).startsWith("~ sync       1.00  sync means means"), lines::toString);
    assertTrue(lines.get(3).startsWith(" ".repeat(19) + "means"), lines::toString);
    assertTrue(lines.stream().allMatch(line -> line.length() <= 60), lines::toString);
  }

  @Test
  void shouldLeaveOutOnlyAsManyColumnsAsALineHasNoRoomFor() {
    Columns<String> wide =
        columns()
            .text("first", _ -> "1".repeat(30))
            .text("second", _ -> "2".repeat(30))
            .leastNeeded("second", "first");
    assertEquals(4, wide.lines(TableStyle.plain()).size());
    List<String> lines = wide.lines(TableStyle.plain().withWidth(60));
    assertTrue(lines.get(2).endsWith("1".repeat(30)), lines::toString);
    assertEquals("No room here for second: see the report, or --json.", lines.getLast());
  }
}
