package org.ackmark.results.show.gate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Runs;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonTableTest {
  private static final Margins TEN = Margins.all(new Margin(10, "test"));

  @ParameterizedTest
  @ValueSource(ints = {72, 80, 100, 120})
  void shouldNotBeWiderThanTheTerminal(int width) {
    String text = rendered(0.8, width);
    text.lines().forEach(line -> assertTrue(line.length() <= width, line));
    assertTrue(text.contains("REGRESSED") && text.contains("commitsPerSecond"), text);
  }

  @Test
  void shouldPrintBothBoundsOfTheMargin() {
    String text = rendered(0.8, 120).replaceAll("\\s+", " ");
    assertTrue(text.contains("margin -9.1 to +10.0 % (test)"), text);
  }

  @Test
  void shouldSayWhyItIsInconclusiveAndWhatWouldDecide() {
    String text = rendered(0.93, 120).replaceAll("\\s+", " ");
    assertTrue(text.contains("partly beyond the margin; a margin of 20 % would pass"), text);
    assertTrue(text.contains(" more blocks needed for a verdict"), text);
    assertFalse(text.contains("SAME"), text);
  }

  private static String rendered(double factor, int width) {
    StoredRun run =
        Runs.paired(
            List.of(Runs.GROUP, Runs.SYNC),
            3,
            12,
            0.1,
            new Change(Runs.BASE, 1),
            new Change(Runs.CANDIDATE, factor));
    Comparison comparison = Runs.compared(run, Runs.CANDIDATE, TEN);
    return ComparisonTable.document(comparison, false).render(new TableStyle(false, true, width));
  }
}
