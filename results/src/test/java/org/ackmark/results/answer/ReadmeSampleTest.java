package org.ackmark.results.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Samples;
import org.ackmark.results.crash.CrashSamples;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.table.ResultTable;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

/**
 * Compares the README's sample of {@code ackmark run} with the table that the code prints in 80
 * columns. Values, variants and the number of rows may differ; headings and kinds of rows may not.
 */
class ReadmeSampleTest {
  /** 80 columns, less what the longest name of a real run, group-direct, adds to this table. */
  private static final int WIDTH = 75;

  private static final String VARIANT = "\\b(memory|buffered|a?sync|group|mmap)(-[a-z]+)?\\b";
  private static final String FIGURE = "n/a|<?\\b\\d[\\d,]*(\\.\\d+)?( ([nµm]?s|[KMG]?i?B)\\b)?";

  @Test
  void shouldMatchTheFormatThatRunPrints() throws IOException {
    assertEquals(form(printed()), form(sample()));
  }

  @Test
  void shouldDetectAChangedHeadingOrCell() {
    for (String word : List.of("p99.9", "bounded", "process crash", "medians")) {
      assertNotEquals(form(printed()), form(printed().replace(word, "other")), word);
    }
  }

  private static String sample() throws IOException {
    String readme = Files.readString(Path.of("../README.md"));
    int start = readme.indexOf("commit · ");
    assertTrue(start > 0, "the README has no sample of run");
    return readme.substring(start, readme.indexOf("```", start));
  }

  /** Returns the distinct lines of the table, without their values. */
  private static Set<String> form(String output) {
    Set<String> forms = new TreeSet<>();
    output
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .map(line -> line.replaceFirst("^~", "").replaceAll(VARIANT, "V").replaceAll(FIGURE, "#"))
        .map(line -> line.replaceAll("─+", "─").replaceAll("\\s+", " ").strip())
        .forEach(forms::add);
    return forms;
  }

  private static String printed() {
    List<Observation> all = new ArrayList<>();
    for (int block = 0; block < 2; block++) {
      for (int writers : List.of(1, 64)) {
        all.add(row("group", Guarantee.POWER_LOSS, writers, block, 4_000));
        all.add(row("async", Guarantee.PROCESS_CRASH, writers, block, 8_000));
        all.add(row("mmap", Guarantee.PROCESS_CRASH, writers, block, 12_000));
        all.add(row("memory", Guarantee.NOTHING, writers, block, 50_000));
      }
    }
    Losses losses = new Losses(List.of(CrashSamples.simulated()));
    return ResultTable.of(all, losses).brief().render(TableStyle.plain().withWidth(WIDTH));
  }

  private static Observation row(
      String variant, Guarantee guarantee, int writers, int block, long eachPerSecond) {
    Double efficiency = guarantee == Guarantee.POWER_LOSS ? Double.valueOf(0.9) : null;
    return Samples.observation(Samples.point(variant, guarantee, writers), block)
        .cost(Samples.cost(writers * eachPerSecond, 1).with(null, efficiency, null))
        .latency(Samples.latency(400_000))
        .ok();
  }
}
