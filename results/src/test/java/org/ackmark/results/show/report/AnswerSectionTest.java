package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Samples;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class AnswerSectionTest {
  private static final Observation GROUP = Samples.ok(Samples.group(), 0, 41_000, 400_000);

  @Test
  void shouldAnswerBeforeTheTableAndNameTheMachineBelowIt() {
    String page = page(run("quick"));
    int answer = page.indexOf("<ol class=\"choices");
    int table = page.indexOf("<table class=\"data");
    int machine = page.indexOf("The run and its machine");
    assertTrue(0 < answer && answer < table, "answer=" + answer + " table=" + table);
    assertTrue(table < machine, "table=" + table + " machine=" + machine);
  }

  @Test
  void shouldRankNothingIfTheProfileReportsNoMeasurements() {
    String page =
        page(
            run("smoke").withProfile(JsonNodeFactory.instance.objectNode().put("figures", "none")));
    assertTrue(page.contains("Every variant works here, 1 of 1."), page);
    assertFalse(page.contains("41,000"), "a rate is shown");
    assertFalse(page.contains("<table"), "there is a table of results");
  }

  @Test
  void shouldStartWithTheOutcomeOfTheObjective() {
    String sentence = "group meets p99<2ms up to 20,000/s here, seen twice.";
    Objective met = new Objective("group", "p99<2ms", Objective.Outcome.MET, 20_000L, sentence);
    String page = page(run("load").withObjectives(List.of(met)));
    int said = page.indexOf(sentence.replace("<", "&lt;"));
    assertTrue(0 < said && said < page.indexOf("<section"), "said=" + said);
  }

  private static Run run(String profileName) {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    return Run.started(
        "sample", 1, "0.1.0", profileName, profile, 42, List.of("run"), null, Samples.START);
  }

  private static String page(Run run) {
    List<Observation> all = List.of(GROUP);
    PointResult group = new PointResult(Summary.of(all).getFirst(), all, Map.of(), List.of());
    LossEvidence evidence = new LossEvidence(Losses.unknown(), ReplicaLosses.NONE, List.of());
    RunView view =
        new RunView(
            Path.of("run"),
            run,
            Optional.empty(),
            List.of(),
            List.of(),
            all,
            List.of(group),
            List.of(),
            List.of(),
            Losses.unknown(),
            ReplicaLosses.NONE,
            Optional.empty(),
            List.of(),
            List.of(),
            Tradeoffs.of(all, evidence, PooledTails.NONE));
    return new Page(List.of(view), Path.of("run", "report.html")).render();
  }
}
