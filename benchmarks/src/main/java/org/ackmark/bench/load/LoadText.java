package org.ackmark.bench.load;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.BackgroundComparison;
import org.ackmark.results.answer.CurveTable;
import org.ackmark.results.answer.OverriddenSettings;
import org.ackmark.results.answer.SizeLatencies;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.table.LoadTable;
import org.ackmark.results.table.MachineLine;
import org.ackmark.results.table.OpenLoadTable;
import org.ackmark.results.text.Document;
import org.ackmark.results.tradeoff.LoadRanking;
import org.ackmark.results.tradeoff.LossEvidence;

/** Renders the plan and the results of {@code ackmark load} as text. Has no side effects. */
final class LoadText {
  private LoadText() {}

  static String announcement(LoadPlan plan) {
    int rates = plan.ratesPerVariant() / plan.blocks();
    long windowNs = plan.scenario().windowNs(plan.windowNs());
    boolean longer =
        (plan.drawsCurve() && plan.lengthens())
            || plan.ratesPerSecond().stream().anyMatch(it -> plan.windowNs(it) > windowNs);
    return "open loop%s: %s, %s%s for %s%s, about %s%s%s"
        .formatted(
            plan.store() ? " of puts" : "",
            Quantities.count(
                plan.rows(),
                plan.replicated()
                    ? "replicated log"
                    : plan.shards().isEmpty() && plan.smallerRecordBytes().isEmpty()
                        ? "variant"
                        : "configuration"),
            plan.searches() || plan.drawsCurve() ? "about " : "",
            Quantities.count(rates, plan.compares() ? "load" : "rate"),
            (longer ? "at least " : "") + Quantities.exactTime(windowNs),
            rates == 1 ? "" : " each",
            Quantities.duration(plan.timeNs()),
            plan.maxBytes().isPresent()
                ? ", at most " + Quantities.size(plan.maxBytes().getAsLong())
                : "",
            plan.blocks() == 1
                ? ""
                : "\n%s in %s blocks%s"
                    .formatted(
                        plan.rows() > 1 ? "they are interleaved" : "measured",
                        plan.blocks(),
                        plan.drawsCurve() && plan.lengthens()
                            ? "; a slow disk takes several times as long"
                            : ""));
  }

  static String dryRun(LoadPlan plan) {
    StringBuilder text = new StringBuilder();
    for (int bytes : plan.recordSizes()) {
      for (LogSpec subject : plan.subjects()) {
        text.append(plan.name(subject, bytes) + ": " + rates(plan) + System.lineSeparator());
      }
    }
    plan.needsInWords().ifPresent(it -> text.append(it).append(System.lineSeparator()));
    return text.append(announcement(plan)).append(System.lineSeparator()).toString();
  }

  private static String rates(LoadPlan plan) {
    if (!plan.needsCapacity()) {
      return String.join(
          ", ", plan.ratesPerSecond().stream().map(r -> Quantities.number(r) + "/s").toList());
    }
    return plan.slo().isPresent()
        ? "maximum throughput, then the highest rate with " + plan.slo().get()
        : plan.compares()
            ? "maximum throughput, then " + LoadPlan.COMPARED_PERCENT + " % of it"
            : "maximum throughput, then rates from a light load up to it";
  }

  static String capacity(LoadPlan plan, String name, long perSecond) {
    return String.format(
        Locale.ROOT,
        "%s: capacity about %,d/s, in a closed loop with %,d records in flight",
        name,
        perSecond,
        plan.bound());
  }

  static Document document(LoadOutcome outcome, boolean verbose) {
    Document text = outcome.plan().drawsCurve() ? curve(outcome, verbose) : tables(outcome);
    OverriddenSettings.of(outcome.observations(), label -> label).forEach(text::warning);
    return text.add(BackgroundComparison.document(outcome.background())).space();
  }

  private static Document curve(LoadOutcome outcome, boolean verbose) {
    LossEvidence evidence =
        new LossEvidence(
            Losses.unknown(), ReplicaLosses.NONE, RunDirectory.open(outcome.results()).findings());
    Document text =
        new CurveTable(outcome.names(), outcome.observations(), evidence)
            .document(
                outcome.objectives(),
                MachineLine.in(outcome.results(), outcome.observations()),
                verbose);
    outcome
        .variants()
        .forEach(it -> new VariantText(outcome.plan(), outcome.name(it), it, text).addSizes());
    return outcome.variants().isEmpty() ? text.paragraph("No rate was tried.") : text;
  }

  private static Document tables(LoadOutcome outcome) {
    Document text = new Document();
    outcome.objectives().forEach(it -> text.strong(it.sentence()));
    outcome.comparison().ifPresent(text::strong);
    if (outcome.objectives().stream().noneMatch(it -> it.outcome() == Outcome.INCONCLUSIVE)) {
      outcome.sharedMiss().ifPresent(text::strong);
    }
    MachineLine.in(outcome.results(), outcome.observations())
        .ifPresent(line -> text.space().paragraph(line));
    boolean ranked = LoadRanking.appliesTo(outcome.names());
    if (ranked) {
      text.add(OpenLoadTable.document(outcome.names(), outcome.observations()));
    }
    for (VariantOutcome variant : outcome.variants()) {
      VariantText own = new VariantText(outcome.plan(), outcome.name(variant), variant, text);
      if (ranked) {
        own.addSizes();
        if (outcome.variants().size() == 1) { // of several rows, the sentences above say enough
          own.addVerdicts();
        }
      } else {
        own.add();
      }
    }
    if (outcome.variants().isEmpty() && outcome.background().isEmpty()) {
      text.paragraph("No rate was tried.");
    }
    return text.add(LoadTable.untried(outcome.observations()));
  }

  private record VariantText(LoadPlan plan, String name, VariantOutcome outcome, Document text) {
    void add() {
      LoadTable table =
          new LoadTable(outcome.trials().stream().map(RateTrial::observation).toList());
      text.space().heading(name + " " + table.promise());
      if (plan.store()) {
        text.paragraph(
            "in a store of "
                + Quantities.count(StoreKeys.ofLoad(outcome.recordBytes()).count(), "key"));
      }
      text.add(table.figures());
      addSizes();
      text.add(table.remarks());
      addVerdicts();
      text.add(table.bottlenecks()).space();
    }

    /** Shows the sizes at the highest rate that was sustained, or else at the lowest. */
    void addSizes() {
      List<RateTrial> mixed =
          outcome.trials().stream()
              .filter(trial -> trial.observation().breakdown().sizes() != null)
              .toList();
      mixed.stream()
          .filter(trial -> trial.passed(plan.slo().orElse(null)))
          .map(RateTrial::ratePerSecond)
          .max(Long::compare)
          .or(() -> mixed.stream().map(RateTrial::ratePerSecond).min(Long::compare))
          .ifPresent(rate -> {
            text.line("");
            text.paragraph(
                name + ": response time by record size at " + Quantities.number(rate) + "/s");
            List<Observation> atRate =
                mixed.stream()
                    .filter(trial -> trial.ratePerSecond() == rate)
                    .map(RateTrial::observation)
                    .toList();
            text.table(SizeLatencies.of(atRate).columns(UnaryOperator.identity()));
          });
    }

    private void addVerdicts() {
      if (outcome.slo().isEmpty()) {
        return;
      }
      text.line("");
      for (RateTrial trial :
          outcome.trials().stream()
              .sorted(Comparator.comparingLong(it -> it.ratePerSecond()))
              .toList()) {
        text.paragraph(
            "%s %s/s  %s"
                .formatted(
                    name,
                    Quantities.number(trial.ratePerSecond()),
                    trial.inWords(outcome.slo().get(), outcome.droppedSyncs().isPresent())));
      }
    }
  }
}
