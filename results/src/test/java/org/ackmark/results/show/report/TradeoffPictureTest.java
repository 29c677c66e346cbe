package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.judge.answer.Answer;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Wrapping;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

class TradeoffPictureTest {
  @TempDir Path folder;

  @Test
  void shouldNotDisagreeWithTheHeadlineOrTheAdvice() {
    Path run = TwelveRows.at(folder.resolve("run"));
    Answers answers = RunSections.of(RunReader.read(run)).answers();
    ParsedPage page = ParsedPage.of(run);

    Set<String> advised =
        answers.all().stream()
            .flatMap(answer -> answer.picks().stream().limit(1))
            .map(Answer.Pick::title)
            .collect(Collectors.toSet());
    assertTrue(
        advised.contains("group on 2 of 3 replicas") && !advised.contains("unreplicated sync"),
        advised.toString());
    assertEquals(advised, Set.copyOf(page.rowsMarked("picked")));
    answers.merged().forEach(answer -> assertTrue(page.unfolded().contains(answer.line())));
    assertEquals(
        Wrapping.unbroken(answers.headline().orElseThrow()),
        page.byId("results").orElseThrow().getTextContent());
  }

  @Test
  void shouldOmitNeitherRateNorLatencyNorLoss() {
    ParsedPage page = ParsedPage.of(TwelveRows.at(folder.resolve("run")));

    assertEquals(
        List.of(
            "50,0006.7× (6.3-7.1)", "260 µs2.56 ms", "untested", "untested", "untested", "group"),
        ParsedPage.cells(page.row("group on 2 of 3 replicas")).stream()
            .map(it -> it.replaceFirst("^(untested|group).*", "$1"))
            .toList());
    assertTrue(barEnd(page.row("sync on 3 of 5 replicas")) > 0, "the slowest row has no bar");
    assertTrue(
        barEnd(page.row("unreplicated sync")) < barEnd(page.row("group on 2 of 3 replicas")));
  }

  @Test
  void shouldNotFoldAwayThatFiguresAreUnreliable() {
    ParsedPage disturbed = ofBlock(2);
    assertEquals(List.of("group"), disturbed.rowsMarked("doubted"));
    assertTrue(disturbed.unfolded().contains("Some results are unreliable"));

    ParsedPage sound = ofBlock(0);
    assertEquals(List.of(), sound.rowsMarked("doubted"));
    assertFalse(sound.unfolded().contains("unreliable"));
  }

  private ParsedPage ofBlock(int block) {
    return ParsedPage.of(
        SampleRun.at(folder.resolve("run" + block))
            .commit("group", Guarantee.POWER_LOSS, 1, block, 900, 300_000, 1)
            .written(RunStatus.COMPLETE, null));
  }

  private static double barEnd(Element row) {
    return ParsedPage.within(row, "line")
        .filter(line -> line.getAttribute("class").equals("length"))
        .mapToDouble(line -> Double.parseDouble(line.getAttribute("x2").replace("%", "")))
        .sum();
  }

  @Test
  void shouldNotDrawTwentyTimesTheRateAsAFewTimesTheLength() {
    ParsedPage page = ParsedPage.of(TwelveRows.at(folder.resolve("run")));
    assertEquals(
        20, barEnd(page.row("unreplicated group")) / barEnd(page.row("unreplicated sync")), 1);
  }

  @Test
  void shouldGiveJavaLinesForNoOtherRowsThanTheAdvised() {
    SampleRun run = SampleRun.at(folder.resolve("run"));
    Map.of("sync", 1_000, "group", 90_000)
        .forEach((log, rate) ->
            run.add(
                StoreRun.window(StoreRun.point(log, 1, 1, 64), 0, rate)
                    .knobs(Parameters.of(Map.of("spareSegments", 2L)))
                    .ok()));
    RunView view = RunReader.read(run.written(RunStatus.COMPLETE, null));
    String html =
        AnswerSection.of(view, RunSections.of(view), Optional.empty(), Optional.empty()).toString();
    assertTrue(html.contains("Variant.GROUP") && !html.contains("Variant.SYNC"), html);
  }
}
