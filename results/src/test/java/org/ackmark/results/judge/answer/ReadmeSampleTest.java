package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Limit;
import org.junit.jupiter.api.Test;

/**
 * Compares the README's sample of {@code ackmark run} with the table that the code prints in 80
 * columns. Values, variants, limits and the number of rows may differ; headings and kinds of rows
 * may not.
 */
class ReadmeSampleTest {

  private static final String VARIANT = "\\b(memory|buffered|a?sync|group|mmap)(-[a-z]+)?\\b";
  private static final String LIMIT = "(× +)[a-z][A-Za-z+ ]*";
  private static final String FIGURE = "n/a|<?\\b\\d[\\d,]*(\\.\\d+)?( ([nµm]?s|[KMG]?i?B)\\b)?";

  @Test
  void shouldMatchTheFormatThatRunPrints() throws IOException {
    assertEquals(form(printed()), form(sample()));
  }

  @Test
  void shouldDetectAChangedHeadingOrCell() {
    for (String word : List.of("p99", "unbounded", "machine", "ratio", "limit")) {
      assertNotEquals(form(printed()), form(printed().replace(word, "other")), word);
    }
  }

  private static String sample() throws IOException {
    String readme = Files.readString(Path.of("../README.md"));
    int start = readme.indexOf("store-put · ");
    assertTrue(start > 0, "the README has no sample of run");
    return readme.substring(start, readme.indexOf("```", start));
  }

  /** Returns the distinct lines of the table, without their values. */
  private static Set<String> form(String output) {
    Set<String> forms = new TreeSet<>();
    output
        .lines()
        .skip(1)
        .takeWhile(line -> line.startsWith(" "))
        .map(line ->
            line.replaceFirst("^~", "")
                .replaceAll(LIMIT, "$1L ")
                .replaceAll(VARIANT, "V")
                .replaceAll(FIGURE, "#"))
        .map(line -> line.replaceAll("─+", "─").replaceAll("\\s+", " ").strip())
        .forEach(forms::add);
    return forms;
  }

  private static String printed() {
    return StoreRun.ofTwelveRows(1)
        .limitedBy(_ -> new Limit(Limit.Cause.SHARED_DISK, "Slow.", null))
        .text();
  }
}
