package org.ackmark.results.show.gate;

import static org.ackmark.results.judge.gate.ComparisonSamples.comparison;
import static org.ackmark.results.judge.gate.ComparisonSamples.effect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.gate.ComparisonSamples;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;

class AnnotationsTest {
  /** Parses a command as the runner does: one line, with properties up to the next double colon. */
  private static final Pattern COMMAND =
      Pattern.compile("::(error|warning|notice) title=([^,:]*)::(.*)");

  @Test
  void shouldAnnotateTheVerdictAndEachBadPoint() {
    List<String> lines =
        lines(
            comparison(
                ChangeKind.REGRESSED,
                effect("group", 0.4, ChangeKind.SAME),
                effect("async", -4, ChangeKind.INCONCLUSIVE),
                effect("sync", -18.2, ChangeKind.REGRESSED)));
    assertEquals(3, lines.size());
    assertEquals(
        "::error title=Ackmark%3A regressed::3 points: 1 regressed, 1 inconclusive, 1 the same",
        lines.get(0));
    assertTrue(
        lines
            .get(1)
            .startsWith(
                "::error title=sync 64 callbacks"
                    + "::commitsPerSecond -18.2 %25, interval -21.2 to -15.2 %25"),
        lines.get(1));
    assertTrue(lines.get(2).startsWith("::warning title=async"), lines.get(2));
  }

  @Test
  void shouldStayWithinGitHubsAnnotationLimit() {
    List<Effect> effects = new ArrayList<>(ComparisonSamples.regressed(40).effects());
    for (int i = 0; i < 40; i++) {
      effects.add(effect("open-" + i, -3 - i, ChangeKind.INCONCLUSIVE));
    }
    List<String> lines =
        lines(
            ComparisonSamples.comparison(
                "candidate", ChangeKind.REGRESSED, null, effects, List.of()));
    assertEquals(6, count(lines, "::error"));
    assertEquals(5, count(lines, "::warning"));
    assertTrue(lines.get(1).contains("variant-39"), "the greatest loss first");
    assertTrue(lines.get(6).contains("open-39"), lines.get(6));
  }

  @Test
  void shouldWarnIfInconclusiveAndUseANoticeForAPass() {
    assertEquals(
        "::warning title=Ackmark%3A inconclusive::no benchmark was evaluated; only 4 blocks count",
        lines(ComparisonSamples.undecided("only 4 blocks count")).getFirst());
    assertEquals(
        List.of("::warning title=Ackmark%3A inconclusive::there is no baseline"),
        lines(ComparisonSamples.unable("there is no baseline")));
    List<String> same = lines(comparison(ChangeKind.SAME, effect("group", 0.4, ChangeKind.SAME)));
    assertEquals(List.of("::notice title=Ackmark%3A same::1 point: 1 the same"), same);
    assertEquals(
        1,
        count(lines(comparison(ChangeKind.IMPROVED, effect("a", 9, ChangeKind.IMPROVED))), "::"));
  }

  /** A name must not begin a command of its own, nor end the one it is in. */
  @Test
  void shouldEscapeSpecialCharactersInNames() {
    Effect hostile =
        effect(
            Samples.point(ComparisonSamples.HOSTILE, Guarantee.NOTHING, 1),
            -18.0,
            ChangeKind.REGRESSED,
            null,
            ComparisonSamples.HOSTILE);
    List<String> lines = lines(comparison(ChangeKind.REGRESSED, hostile));
    assertEquals(2, lines.size());
    assertTrue(lines.get(1).contains("100 %25%2C f%3A $g$"), lines.get(1));
    assertTrue(lines.get(1).contains("%0D%0A::error::h"), lines.get(1));
  }

  private static List<String> lines(Comparison comparison) {
    return lines(ComparisonSamples.result(comparison));
  }

  private static List<String> lines(GateResult result) {
    List<String> lines = Annotations.render(result).lines().toList();
    lines.forEach(line -> assertTrue(COMMAND.matcher(line).matches(), line));
    return lines;
  }

  private static long count(List<String> lines, String start) {
    return lines.stream().filter(line -> line.startsWith(start)).count();
  }
}
