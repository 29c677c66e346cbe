package org.ackmark.results.show.table;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.text.Document;

/** Renders the result of an open-loop load: its answer, and the tables that suit its rates. */
public final class LoadText {
  private LoadText() {}

  /** With {@code verbose}, a curve is followed by all that is known of each rate. */
  public static Document document(
      LoadAnswer answer, LossEvidence evidence, Optional<String> machine, boolean verbose) {
    List<Observation> all = answer.observations();
    Document text = new Document();
    answer.sentences().forEach(text::strong);
    CountedSyncs.violations(all).forEach((log, why) -> text.warning(log + " is BROKEN: " + why));
    machine.ifPresent(line -> text.space().paragraph(line));
    return text.add(tables(answer, evidence, verbose)).apart(untried(all)).space();
  }

  /** Returns the tables without the answer. */
  public static Document tables(LoadAnswer answer, LossEvidence evidence, boolean verbose) {
    LoadNames names = answer.names();
    Document text = new Document();
    if (names.hasLadder()) {
      text.add(new CurveTable(names, answer.observations(), evidence).document(verbose));
    } else if (LoadRanking.appliesTo(names)) {
      text.add(OpenLoadTable.document(names, answer.trials()));
    } else {
      Groups.by(answer.trials(), it -> it.point().withoutRate())
          .forEach((log, trials) -> text.add(new LoadTable(trials).document(names.of(log))));
    }
    return text;
  }

  /** Returns why no rate was tried with some logs. */
  private static Document untried(List<Observation> observations) {
    Document text = new Document();
    observations.stream()
        .filter(it -> it.point().offeredPerSecond() == 0)
        .forEach(it ->
            text.warning(
                it.point().variantWithQuorum() + " " + it.status().label() + ": " + it.why()));
    return text;
  }
}
