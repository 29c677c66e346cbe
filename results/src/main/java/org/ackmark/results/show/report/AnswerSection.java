package org.ackmark.results.show.report;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.show.report.chart.Charts;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.TuneText;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.show.table.WorkingVariants;
import org.ackmark.results.text.Wrapping;

/**
 * Renders the opening of the HTML report: the benchmark run's recommendations or its main finding.
 */
final class AnswerSection {
  private AnswerSection() {}

  /** The {@code lead} picture follows warnings and objectives, and precedes the advice. */
  static Element of(
      RunView run, RunSections content, Optional<Sweep> sweep, Optional<Element> lead) {
    Answers answers = content.answers();
    Element opening = Element.of("div", "opening");
    if (!run.run().claimsFigures()) {
      return opening.add(HtmlText.of(WorkingVariants.document(run.observations())));
    }
    opening.add(Html.paragraphs("alarm", new RunNotes(run).alarms()));
    objectives(run).forEach(said -> opening.add(Html.text("p", "found", Wrapping.unbroken(said))));
    run.tuned()
        .ifPresent(it ->
            opening
                .add(HtmlText.of(TuneText.evidence(it)))
                .add(HtmlText.folded("Diagnoses and other settings", TuneText.details(it))));
    content
        .overridden()
        .forEach(said -> opening.add(Html.text("p", "alarm", Wrapping.unbroken(said))));
    if (sweep.isPresent()) { // its first sentence is the heading
      opening.add(ChartSection.untitled(Charts.SWEEP, run));
      sweep.get().sentences().stream()
          .skip(1)
          .forEach(said -> opening.add(Html.text("p", Wrapping.unbroken(said))));
    } else if (answers.all().isEmpty() && answers.notes().isEmpty() && run.tuned().isEmpty()) {
      finding(run, lead)
          .ifPresent(found -> opening.add(Html.text("p", "found", Wrapping.unbroken(found))));
    }
    // Without a recommendation the notes give the reason, which a reader needs before any chart.
    if (answers.all().isEmpty()) {
      opening.add(Html.paragraphs("alarm", answers.notes()));
    }
    lead.ifPresent(opening::add);
    if (!answers.all().isEmpty()) {
      Element list = Element.of("ol", "choices");
      for (int i = 0; i < answers.merged().size(); i++) {
        list.add(
            Element.of("li")
                .add(TradeoffPicture.badge(i))
                .text(Wrapping.unbroken(answers.merged().get(i).line())));
      }
      opening.add(list).add(Html.paragraphs("quiet", answers.notes()));
      if (answers.nextCommand() != null) {
        opening.add(
            Html.text("p", "quiet", Answers.NEXT + " ")
                .add(Html.text("code", answers.nextCommand())));
      }
      Tradeoffs.main(content.tradeoffs()).filter(table -> table.operation().equals("put")).stream()
          .flatMap(table -> table.rows().stream())
          .filter(row -> answers.advised().contains(row.name()))
          .forEach(row -> javaLines(run, row).ifPresent(opening::add));
    }
    return opening;
  }

  private static Optional<Element> javaLines(RunView run, Tradeoff row) {
    return JavaLines.of(
            run.run().variantOf(row.point().variant()),
            row.observations().getFirst().knobs(),
            Replication.of(row.point()))
        .map(lines -> Html.folded("Open " + row.title() + " in Java", Html.text("pre", lines)));
  }

  /** Returns a sentence for each objective of the run and its outcome. */
  private static List<String> objectives(RunView run) {
    if (run.tuned().isPresent()) {
      return List.of(new TuneWords(run.tuned().get()).answer());
    }
    String bounds = run.run().profile().path("slo").asString("");
    return bounds.isEmpty() || run.run().objectives() != null
        ? LoadAnswer.of(run.run(), run.observations()).verdicts()
        : List.of("The objective was " + bounds + ". The run did not record whether it was met.");
  }

  /** Returns the message of the first chart, since charts are ordered by relevance to the run. */
  private static Optional<String> finding(RunView run, Optional<Element> lead) {
    if (run.run().arms() != null && run.comparisons().isEmpty()) {
      return Optional.of(
          "%s were measured side by side; ackmark compare shows how they differ"
              .formatted(Quantities.count(run.run().arms().size(), "build")));
    }
    if (lead.isPresent()) {
      return Optional.empty(); // its heading is the finding
    }
    return Charts.ALL.stream().flatMap(chart -> chart.finding(run).stream()).findFirst();
  }
}
