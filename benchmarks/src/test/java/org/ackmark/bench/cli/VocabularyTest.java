package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.model.Mark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the commands from inventing their own words and signs beside {@code Terms} and marks. */
class VocabularyTest {
  private static final Pattern OWN_WORD =
      Pattern.compile(
          "\" *(YES,|NO,|PASS\"|FAIL\"|Take |Not judged|No answer|No verdict|NO VERDICT|Too noisy)"
              + "|\"[~!?>xv] [a-zA-Z%]"
              + "|\\.marked\\(.*\"[^\" ]\""
              + "|[qQ]uorum\\(\\)(\\.w\\(\\))? \\+ \" of \"");

  @Test
  void shouldNotSpellAVerdictAQuorumOrAMarkInAWayOfItsOwn() throws IOException {
    List<String> found = new ArrayList<>();
    for (String module : List.of("src/main/java", "../results/src/main/java")) {
      try (Stream<Path> files = Files.walk(Path.of(module))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.readAllLines(file).stream()
              .filter(OWN_WORD.asPredicate())
              .forEach(line -> found.add(file.getFileName() + ": " + line.strip()));
        }
      }
    }
    assertEquals(List.of(), found);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return \"NO, this disk is too slow\";",
        "text.warning(\"? older drivers\");",
        "table.marked(it -> it.slow() ? \">\" : \"\");",
        "on.writeQuorum() + \" of \" + on.replicas()"
      })
  void shouldNoticeAWordOfItsOwn(String line) {
    assertTrue(OWN_WORD.matcher(line).find());
  }

  @Test
  void shouldNotGiveASignTwoMeaningsOrLeaveOneOutOfTheManual() throws IOException {
    String page = Files.readString(Path.of("docs/reading-results.md"));

    assertEquals(Mark.values().length, Stream.of(Mark.values()).map(Mark::sign).distinct().count());
    Stream.of(Mark.values())
        .forEach(mark -> assertTrue(page.contains("\n| `" + mark.sign() + "` |"), mark.name()));
  }
}
