package org.ackmark.bench.load;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Cost;
import org.ackmark.results.Limit;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.answer.BackgroundComparison;
import org.ackmark.results.answer.SizeLatencies;
import org.ackmark.results.summary.HostBottleneck;
import org.ackmark.results.table.HostTable;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;

/** Renders the plan and the results of {@code ackmark load} as text. Has no side effects. */
final class LoadText {
  private LoadText() {}

  static String announcement(LoadPlan plan) {
    int rates = plan.ratesPerVariant();
    boolean open = plan.ratesPerSecond().isEmpty();
    long windowNs = plan.scenario().windowNs(plan.windowNs());
    boolean longer = plan.ratesPerSecond().stream().anyMatch(it -> plan.windowNs(it) > windowNs);
    return "open loop%s: %s, %s%s for %s%s, about %s%s"
        .formatted(
            plan.store() ? " of puts" : "",
            Quantities.count(
                Set.copyOf(plan.subjects()).size(),
                plan.replicated() ? "replicated log" : "variant"),
            plan.searches() ? "about " : open && !plan.compares() ? "up to " : "",
            Quantities.count(rates, plan.compares() ? "load" : "rate"),
            (longer ? "at least " : "") + Quantities.exactTime(windowNs),
            rates == 1 ? "" : " each",
            Quantities.duration(plan.timeNs()),
            plan.maxBytes().isPresent()
                ? ", at most " + Quantities.size(plan.maxBytes().getAsLong())
                : "");
  }

  static String dryRun(LoadPlan plan) {
    StringBuilder text = new StringBuilder();
    for (LogSpec subject : plan.subjects()) {
      text.append(subject.label()).append(": ").append(rates(plan)).append(System.lineSeparator());
    }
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
            : "maximum throughput, then rates from 10 % to 110 % of it";
  }

  static String capacity(LoadPlan plan, LogSpec subject, long perSecond) {
    return String.format(
        Locale.ROOT,
        "%s: capacity about %,d/s, in a closed loop with %,d records in flight",
        subject.label(),
        perSecond,
        plan.bound());
  }

  static String render(LoadOutcome outcome, TableStyle style) {
    Document text = new Document();
    outcome.variants().forEach(each -> new VariantText(outcome.plan(), each, style, text).addAll());
    if (outcome.variants().isEmpty() && outcome.background().isEmpty()) {
      text.line("No rate was tried.");
    }
    for (Observation each : outcome.observations()) {
      if (RateTrial.ratePerSecond(each) == 0) {
        String log = each.point().variant() + Replication.labelOf(each.point());
        text.line(log + " " + each.status().label() + ": " + each.why());
      }
    }
    if (!outcome.background().isEmpty()) {
      text.add(BackgroundComparison.document(outcome.background())).space();
    }
    return text.render(style);
  }

  private record VariantText(
      LoadPlan plan, VariantOutcome outcome, TableStyle style, Document text) {
    void addAll() {
      addTable();
      addHosts();
      addSizes();
      addRemarks();
      addVerdicts();
      addLimits();
      text.space();
    }

    private String inFlight() {
      ThreadKind threads = plan.threads();
      return threads == ThreadKind.CALLBACKS ? " in flight" : " " + threads.label() + " threads";
    }

    private void addTable() {
      text.paragraph(
          outcome.subject().label()
              + (VariantOutcome.violation(outcome.trials()).isEmpty()
                  ? " survives "
                  : " is BROKEN: it does not survive ")
              + guarantee());
      text.paragraph(
          String.join(
              style.dot(),
              (plan.store() ? "puts of " : "records of ")
                  + (plan.scenario().sizes() == null ? "" : "on average ")
                  + Quantities.size(plan.recordBytes()),
              plan.arrival().label() + " arrivals",
              "at most " + Quantities.number(plan.bound()) + inFlight()));
      if (plan.store()) {
        text.paragraph(
            "into a store of "
                + Quantities.count(StoreKeys.ofLoad(plan.recordBytes()).count(), "key"));
      }
      Optional.ofNullable(plan.scenario().bursts())
          .ifPresent(bursts -> text.paragraph("bursts: " + bursts));
      plan.scenario()
          .running()
          .ifPresent(io ->
              text.paragraph("background: " + io + " (" + plan.scenario().place().words() + ")"));
      text.table(
          Columns.of(outcome.trials())
              .marked(trial -> trial.observation().status().sign())
              .number("offered/s", trial -> Quantities.number(trial.ratePerSecond()))
              .number("achieved/s", trial -> Quantities.rate(cost(trial).commitsPerSecond()))
              .number("response", "p50", trial -> Quantities.time(trial.response().p50Ns()))
              .number("time", "p99", trial -> Quantities.time(trial.response().p99Ns()))
              .number("p99.9", trial -> Quantities.time(trial.response().p999Ns()))
              .number("max", trial -> Quantities.time(trial.response().maxNs()))
              .number("service", "p99", trial -> Quantities.time(serviceP99Ns(trial)))
              .number("syncs/", "commit", trial -> Quantities.ratio(cost(trial).syncsPerCommit()))
              .leastNeeded("syncs/commit", "service p99", "max", "p99.9"));
    }

    /** Shows the sizes at the highest rate that was sustained, or else at the lowest. */
    private void addSizes() {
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
            text.paragraph("response time by record size at " + Quantities.number(rate) + "/s");
            List<Observation> atRate =
                mixed.stream()
                    .filter(trial -> trial.ratePerSecond() == rate)
                    .map(RateTrial::observation)
                    .toList();
            text.table(SizeLatencies.of(atRate).columns(UnaryOperator.identity()));
          });
    }

    /** Shows the hosts at the highest rate. */
    private void addHosts() {
      outcome.trials().stream()
          .filter(trial -> trial.observation().hosts() != null)
          .max(Comparator.comparingLong(RateTrial::ratePerSecond))
          .ifPresent(trial -> {
            Observation at = trial.observation();
            text.line("");
            text.paragraph(
                "hosts at " + Quantities.number(trial.ratePerSecond()) + "/s; lag is in records");
            text.table(HostTable.of(at.hosts(), at.limit()));
            Replication.of(at.point())
                .flatMap(quorum -> new HostBottleneck(at.hosts(), quorum).slowest())
                .ifPresent(text::paragraph);
          });
    }

    private static Cost cost(RateTrial trial) {
      return trial.observation().cost();
    }

    private static Long serviceP99Ns(RateTrial trial) {
      return trial.observation().latency().p99Ns();
    }

    private String guarantee() {
      return outcome.subject().guarantee().label();
    }

    private void addRemarks() {
      text.line("");
      if (outcome.subject().replication().isPresent()) {
        add(
            Status.OK,
            "syncs are counted on all replicas; slow commits are explained only on the leader");
      }
      for (RateTrial trial : outcome.trials()) {
        addPlateaus(trial);
        addOddities(trial);
      }
      for (RateTrial trial : outcome.trials()) {
        Observation observation = trial.observation();
        if (observation.status() != Status.OK) {
          add(
              observation.status(),
              Quantities.number(trial.ratePerSecond()) + "/s " + observation.why());
        }
      }
    }

    /** Explains the highest rate with each cause, and names the other rates that have it. */
    private void addLimits() {
      Map<Limit.Cause, List<RateTrial>> byCause =
          outcome.trials().stream()
              .filter(trial -> trial.observation().limit() != null)
              .sorted(Comparator.comparingLong(RateTrial::ratePerSecond))
              .collect(
                  Collectors.groupingBy(
                      trial -> trial.observation().limit().cause(),
                      LinkedHashMap::new,
                      Collectors.toList()));
      for (List<RateTrial> trials : byCause.values()) {
        List<String> rates =
            trials.reversed().stream()
                .map(RateTrial::ratePerSecond)
                .distinct()
                .map(Quantities::number)
                .toList();
        String also =
            rates.size() == 1
                ? ""
                : " (also at " + String.join(", ", rates.subList(1, rates.size())) + ")";
        text.paragraph(
            "Bottleneck at %s/s%s: %s"
                .formatted(
                    rates.getFirst(), also, trials.getLast().observation().limit().details()));
      }
    }

    private void addPlateaus(RateTrial trial) {
      double first = trial.count("plateau1PerSecond");
      double second = trial.count("plateau2PerSecond");
      if (first > 0) {
        add(
            trial,
            String.format(
                Locale.ROOT,
                "throughput dropped, so its mean is misleading: %,.0f/s for %.0f s, then %,.0f/s"
                    + " (burst credits or a write cache ran out)",
                first,
                trial.count("plateauChangeAtSeconds"),
                second));
      }
    }

    private void addOddities(RateTrial trial) {
      double blocked = trial.count("blockedSends");
      double late = trial.count("lateSendP99Ns");
      double givenUp = trial.count("recordsGivenUp");
      double clamped = trial.count("clampedValues");
      Long responseNs = trial.response().p99Ns();
      if (blocked > 0) {
        String bound = Quantities.number(plan.bound());
        add(
            trial,
            "the sender waited %s times because %s records were in flight; the delayed records"
                    .formatted(Quantities.number(Math.round(blocked)), bound)
                + " are timed from their scheduled send time");
      } else if (responseNs != null && 2 * late >= responseNs) {
        add(
            trial,
            ("1 % of the records were sent more than " + Quantities.time(late) + " late,")
                + " which is included in their response time");
      }
      if (givenUp > 0) {
        add(
            trial,
            Quantities.number(Math.round(givenUp))
                + " records were never sent; only their waiting time is counted, so response times"
                + " are underestimated");
      }
      if (clamped > 0) {
        add(
            trial,
            Quantities.number(Math.round(clamped))
                + " latencies above one hour were recorded as one hour");
      }
    }

    private void add(RateTrial trial, String sentence) {
      add(Status.OK, Quantities.number(trial.ratePerSecond()) + "/s: " + sentence);
    }

    /** Adds a note, prefixed with the marker of the rows that it explains. */
    private void add(Status status, String remark) {
      text.beside(status.sign() + " ", remark);
    }

    private void addVerdicts() {
      if (outcome.slo().isEmpty()) {
        return;
      }
      text.line("");
      for (RateTrial trial : outcome.trials()) {
        text.paragraph(
            "%s %s/s  %s"
                .formatted(
                    outcome.subject().label(),
                    Quantities.number(trial.ratePerSecond()),
                    trial.inWords(outcome.slo().get(), outcome.droppedSyncs().isPresent())));
      }
      outcome.objective().ifPresent(answer -> text.paragraph(answer.sentence()));
    }
  }
}
